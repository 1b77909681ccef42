// @module-tag seeded

import { maxCounterJump, type SafetyRule, seedRandom } from '@quorate/protocols/core';
import type { PaxosMessage, PaxosValue, Proposal } from '@quorate/protocols/paxos/messages.js';
import { paxosRules } from '@quorate/protocols/paxos/rules.js';
import type { PaxosState } from '@quorate/protocols/paxos/state.js';
import { summarizeValue } from '@quorate/protocols/paxos/value.js';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { expect, test } from 'vitest';
import { ignoresForeignBallot, is, onlyRefuses } from '../../testing/ballot-reasons.js';
import { isIgnored } from '../../testing/client-reasons.js';
import { type ObservedStep, ReasonChecker, type ReasonOracle } from '../../testing/reasons.js';
import { simulatedProtocols } from '../simulated.js';

type Step = ObservedStep<PaxosState, PaxosMessage>;

const quorumOf = ({ acceptors, options }: PaxosState, phase: 1 | 2) =>
  options[`phase${phase}QuorumSize`] || Math.floor(acceptors.length / 2) + 1;
const isOff = ({ options }: PaxosState, rule: SafetyRule) => options.unsafeDisabledRules.includes(rule);
const textOf = (value: PaxosValue | null | undefined) => (value ? summarizeValue(value).value : null);
const ballotOf = ({ proposer: { ballot } }: PaxosState) => ('ballot' in ballot ? ballot.ballot : null);
const phaseOf = ({ proposer }: PaxosState) => proposer.ballot.phase;
const writes = ({ effects }: Step) => effects.some(({ type }) => type === 'persist');
const startsBallot = ({ before, after }: Step) => after.proposer.lastBallot > before.proposer.lastBallot;

/** Returns what each acceptor has reported for the current ballot, including the step's Promise. */
function listReports({ before, message, from = '' }: Step): readonly (Proposal | null)[] {
  const { ballot } = before.proposer;
  if (ballot.phase !== 'preparing' || !is(message, 'promise', { ballot: ballot.ballot })) return [];
  return Object.values({ ...ballot.promises, [from]: message.accepted });
}

function countsPromises(tally: { ballot: number; promises: number; needed: number }, step: Step): boolean {
  return (
    tally.ballot === ballotOf(step.before) &&
    tally.promises === listReports(step).length &&
    tally.needed === quorumOf(step.before, 1)
  );
}

function isHighestReport(step: Step, ballot: number, text: string): boolean {
  const reports = listReports(step).filter((each) => each !== null);
  return (
    reports.every((each) => each.ballot <= ballot) &&
    reports.some((each) => each.ballot === ballot && textOf(each.value) === text)
  );
}

function proposes(step: Step, text: string): boolean {
  const { ballot } = step.after.proposer;
  return (
    listReports(step).length >= quorumOf(step.before, 1) &&
    ballot.phase === 'accepting' &&
    textOf(ballot.value) === text
  );
}

function promises(
  { ballot, promised }: { ballot: number; promised: number },
  { before, after, message, sent }: Step,
): boolean {
  return (
    is(message, 'prepare', { ballot }) &&
    promised === before.acceptor.promised &&
    ballot > promised &&
    after.acceptor.promised === ballot &&
    sent.every((each) => is(each, 'promise', { ballot, accepted: after.acceptor.accepted }))
  );
}

function accepts(reason: { ballot: number; promised: number; value: string }, step: Step): boolean {
  const { before, after, message } = step;
  return (
    is(message, 'accept', { ballot: reason.ballot }) &&
    reason.promised === before.acceptor.promised &&
    reason.value === textOf(message.value) &&
    after.acceptor.accepted?.value === message.value &&
    writes(step)
  );
}

function refuses({ ballot, promised }: { ballot: number; promised: number }, step: Step): boolean {
  return (
    ballot < promised && promised === step.before.acceptor.promised && onlyRefuses(step, ballot, promised)
  );
}

function countsAcceptances(
  { ballot, value, votes, needed }: { ballot: number; value: string; votes: number; needed: number },
  { before, after, message }: Step,
): boolean {
  if (!is(message, 'accepted', { ballot }) || before.learner.chosen !== null) return false;
  const { by, payload } = message.value;
  const same = Object.values(after.learner.accepted).filter(
    (each) => each.ballot === ballot && each.value.by === by && each.value.payload.join() === payload.join(),
  );
  return value === textOf(message.value) && votes === same.length && needed === quorumOf(before, 2);
}

const oracle: ReasonOracle<typeof paxosRules, Step> = {
  'ballot-started': ({ ballot, highest }, { before, after }) =>
    ballot === ballotOf(after) &&
    phaseOf(after) === 'preparing' &&
    highest ===
      Math.max(before.proposer.lastBallot, before.acceptor.promised, after.proposer.highestRejection) &&
    ballot > highest &&
    ballot <= highest + before.voters.length,
  'prepare-too-low': (reason, step) =>
    is(step.message, 'prepare', { ballot: reason.ballot }) && refuses(reason, step),
  promised: (reason, step) => promises(reason, step) && step.before.acceptor.accepted === null,
  'value-reported': (reason, step) =>
    promises(reason, step) &&
    reason.earlier === step.before.acceptor.accepted?.ballot &&
    reason.value === textOf(step.before.acceptor.accepted.value),
  'promise-unsaved': ({ ballot }, step) =>
    isOff(step.before, 'save-promises') &&
    is(step.message, 'prepare', { ballot }) &&
    step.after.acceptor.promised === ballot &&
    !writes(step),
  'promise-repeated': ({ ballot }, step) =>
    is(step.message, 'prepare', { ballot }) && ballot === step.before.acceptor.promised && !writes(step),
  'too-few-promises': (tally, step) =>
    countsPromises(tally, step) && tally.promises < tally.needed && phaseOf(step.after) === 'preparing',
  'majority-promised': (tally, step) =>
    countsPromises(tally, step) && tally.promises >= tally.needed && phaseOf(step.after) === 'accepting',
  'late-promise': ({ ballot, hasMajority }, step) =>
    is(step.message, 'promise', { ballot }) &&
    listReports(step).length === 0 &&
    hasMajority === (ballotOf(step.before) === ballot) &&
    isIgnored(step),
  'value-adopted': ({ value, earlier }, step) =>
    proposes(step, value) &&
    isHighestReport(step, earlier, value) &&
    !isOff(step.before, 'adopt-accepted-value'),
  'value-free': ({ value }, step) =>
    proposes(step, value) && listReports(step).every((each) => each === null),
  'reports-unchecked': ({ value, reported, earlier }, step) =>
    proposes(step, value) &&
    isHighestReport(step, earlier, reported) &&
    isOff(step.before, 'adopt-accepted-value'),
  'accept-too-low': (reason, step) =>
    is(step.message, 'accept', { ballot: reason.ballot }) && refuses(reason, step),
  'promise-broken': (reason, step) =>
    accepts(reason, step) && reason.ballot < reason.promised && isOff(step.before, 'keep-promise'),
  accepted: (reason, step) => accepts(reason, step) && reason.ballot >= reason.promised,
  'accept-repeated': ({ ballot }, step) =>
    is(step.message, 'accept', { ballot }) &&
    step.before.acceptor.accepted?.ballot === ballot &&
    !writes(step),
  'too-few-votes': (tally, step) =>
    countsAcceptances(tally, step) && tally.votes < tally.needed && step.after.learner.chosen === null,
  chosen: (tally, step) =>
    countsAcceptances(tally, step) &&
    tally.votes >= tally.needed &&
    textOf(step.after.learner.chosen?.value) === tally.value,
  'old-acceptance': ({ ballot, known }, step) =>
    is(step.message, 'accepted', { ballot }) &&
    known === step.before.learner.accepted[step.from ?? '']?.ballot &&
    ballot <= known &&
    isIgnored(step),
  'already-learned': (_, step) =>
    is(step.message, ['accepted', 'chosen']) && step.before.learner.chosen !== null && !writes(step),
  'chosen-sent': ({ value }, { before, message, sent }) =>
    is(message, ['ask', 'propose']) &&
    value === textOf(before.learner.chosen?.value) &&
    sent.every((each) => is(each, 'chosen')),
  'nothing-learned': ({ accepted }, { before, message, sent }) =>
    is(message, 'ask') &&
    before.learner.chosen === null &&
    accepted === (before.acceptor.accepted?.ballot ?? null) &&
    sent.every((each) => is(each, 'accepted', { ballot: accepted })),
  'chosen-received': ({ value }, { before, after, message }) =>
    is(message, 'chosen') &&
    before.learner.chosen === null &&
    after.learner.chosen?.value === message.value &&
    value === textOf(message.value),
  'still-undecided': (_, step) =>
    is(step.event, 'timeout', { timer: 'ask' }) &&
    phaseOf(step.before) === 'idle' &&
    step.before.learner.wasUndecided &&
    startsBallot(step),
  'pre-empted': ({ ballot, promised }, { before, after, message }) =>
    is(message, 'refused', { ballot, promised }) && ballotOf(before) === ballot && ballotOf(after) !== ballot,
  'late-refusal': ({ ballot }, step) =>
    is(step.message, 'refused', { ballot }) && ballotOf(step.before) !== ballot && isIgnored(step),
  'backoff-over': ({ promised }, step) =>
    is(step.event, 'timeout', { timer: 'ballot' }) &&
    phaseOf(step.before) === 'waiting' &&
    promised === step.before.proposer.highestRejection &&
    startsBallot(step),
  'foreign-ballot': ignoresForeignBallot,
  'value-taken': ({ value }, { before, after, message }) =>
    is(message, 'propose') &&
    before.proposer.value === null &&
    after.proposer.value === message.value &&
    value === textOf(message.value),
  'has-value': ({ value }, { before, after, message }) =>
    is(message, 'propose') &&
    value === textOf(before.proposer.value) &&
    value === textOf(after.proposer.value),
  'not-permitted': (_, step) => isIgnored(step),
  'counter-too-high': ({ counter, own }, step) =>
    counter - own > maxCounterJump &&
    (is(step.message, 'refused', { ballot: own, promised: counter }) ||
      (is(step.message, ['prepare', 'accept'], { ballot: counter }) &&
        own === step.before.acceptor.promised)) &&
    isIgnored(step),
};

const { paxos } = simulatedProtocols;
const equivocator = new Map([['node1', { strategies: ['equivocating'], plan: 1, colluders: [] }]] as const);
const switches: readonly SafetyRule[] = ['adopt-accepted-value', 'keep-promise'];

test('every delivered message has a reason, which is the branch that the code took', () => {
  const checker = new ReasonChecker(paxos, paxosRules, { server: oracle });
  for (const seed of listSeeds(
    Array.from({ length: 40 }, (_, i) => i + 1),
    200,
  )) {
    const sampled = paxos.sampleOptions(seedRandom(seed, 'reasons')) as object;
    const protocolOptions = seed % 4 === 0 ? { ...sampled, unsafeDisabledRules: switches } : sampled;
    const byzantineNodes = seed % 6 === 1 ? equivocator : undefined;
    checker.run({ seed, nodes: 3 + (seed % 3), steps: 600, protocolOptions, byzantineNodes });
    expect(checker.problems, `seed ${seed}`).toEqual([]);
  }
  for (const protocolOptions of [
    { unsafeDisabledRules: ['save-promises'] },
    { phase1QuorumSize: 4, phase2QuorumSize: 1 },
  ])
    checker.run({ seed: 2, nodes: 4, steps: 600, protocolOptions });
  expect(checker.problems).toEqual([]);
  // Random faults seldom reach these. The protocol's `reasons.test.ts` does.
  const rare = ['reports-unchecked', 'still-undecided', 'foreign-ballot', 'counter-too-high'];
  if (!isSweep) expect(rare).toEqual(expect.arrayContaining([...checker.unseen]));
}, 180_000);
