// @module-tag seeded

import { majority, maxCounter, maxCounterJump, type SafetyRule, seedRandom } from '@quorate/protocols/core';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import type { ZabMessage } from '@quorate/protocols/zab/messages.js';
import { zabRules } from '@quorate/protocols/zab/rules.js';
import type { ZabState } from '@quorate/protocols/zab/state.js';
import { expect, test } from 'vitest';
import { clientOracle, createRequestOracle, isIgnored } from '../../testing/client-reasons.js';
import { ReasonChecker, type ReasonOracle } from '../../testing/reasons.js';
import {
  asFollowing,
  asLeading,
  asLooking,
  compare,
  countCopies,
  countPromises,
  counts,
  countVotes,
  epochOf,
  historyOf,
  is,
  isCandidate,
  isOff,
  keepsState,
  lastOf,
  lengthOf,
  listAnswers,
  listFollowers,
  listNotifications,
  type Step,
  sends,
  show,
  startsElection,
  zxidAt,
} from '../../testing/zab-steps.js';
import { simulatedProtocols } from '../simulated.js';

type Histories = { node: string; epoch: number; zxid: string; ownEpoch: number; ownZxid: string };

const isOwn = ({ ownEpoch, ownZxid }: Histories, { before }: Step) =>
  ownEpoch === before.epochs.currentEpoch && ownZxid === lastOf(before);
const isAhead = (reason: Histories, step: Step) =>
  isOwn(reason, step) &&
  listAnswers(step).some((each) => each.node === reason.node && each.isAhead && compare(each, reason) === 0);
const votesFor = (node: string, { after, effects }: Step) =>
  asLooking(after) === undefined
    ? node === after.self || effects.some((each) => each.type === 'note' && each.data['to'] === node)
    : asLooking(after)?.vote?.leader === node;
const comparesEpochs = ({ epoch, promised }: { epoch: number; promised: number }, step: Step) =>
  epoch === epochOf(step) && promised === step.before.epochs.acceptedEpoch;
const comparesRounds = (
  { round, ownRound }: { round: number; ownRound: number },
  { message, before }: Step,
) => is(message, 'notification') && round === message.round && ownRound === before.round;
const answersPromise = ({ sent }: Step, isPromise: boolean) =>
  sent.some((each) => is(each, 'ackEpoch') && each.isPromise === isPromise);
const leads = (epoch: number, { before }: Step) => asLeading(before)?.epoch === epoch;
const resigns = (step: Step) => asLeading(step.before) !== undefined && startsElection(step);
const isFromLeader = ({ before, from }: Step) => asFollowing(before)?.to === from;
const senderOf = (state: ZabState, { from = '' }: Step) => asLeading(state)?.followers[from];
const reports = (last: string, { message }: Step) => is(message, 'ackEpoch') && last === show(message.last);
const holds = (state: ZabState, zxid: string) =>
  zxid === zxidAt(state, state.history.offset) ||
  state.history.entries.some((each) => show(each.zxid) === zxid);
const sendsKeep = ({ sent }: Step, keep: string) =>
  sent.find((each) => is(each, 'synchronize') && show(each.keep) === keep);
const timeoutMs = ({ options }: ZabState) => options.tickMs * options.syncLimit;

const oracle: Omit<
  ReasonOracle<typeof zabRules, Step>,
  Exclude<keyof typeof clientOracle, 'not-permitted'>
> = {
  ...createRequestOracle<ZabState, ZabMessage>({
    getPending: (state) => asLeading(state) ?? null,
    getLeader: ({ leader }) => leader,
    countConfirmations: (state, round) =>
      1 + listFollowers(state).filter((each) => each.follows && each.round >= round).length,
    getQuorumSize: ({ voters }) => majority(voters.length),
    getCounter: ({ epochs }) => epochs.acceptedEpoch,
  }),
  'own-promise-unsaved': ({ epoch }, step) =>
    leads(epoch, step) &&
    step.after.durability.hardStateWrite > step.after.durability.durableWrite &&
    keepsState(step),
  'still-looking': (_, step) => step.before.role.name === 'looking' && isIgnored(step),
  'not-my-leader': ({ leader }, step) =>
    leader === asFollowing(step.before)?.to && leader !== step.from && isIgnored(step),
  'other-epoch': ({ epoch, ownEpoch }, step) =>
    epoch === epochOf(step) &&
    ownEpoch === (asLeading(step.before) ?? asFollowing(step.before))?.epoch &&
    epoch !== ownEpoch &&
    isIgnored(step),
  'wrong-role': ({ isLeader }, step) =>
    isLeader === (step.before.role.name === 'leading') &&
    isLeader !== is(step.message, 'followerInfo', 'ackEpoch', 'ack') &&
    keepsState(step),

  started: (_, step) => step.event.type === 'start' && startsElection(step),
  'leader-silent': ({ leader }, step) =>
    leader === asFollowing(step.before)?.to &&
    step.event.now - (asFollowing(step.before)?.lastMessageAt ?? 0) > timeoutMs(step.before) &&
    startsElection(step),
  'leader-gone': ({ leader }, step) =>
    step.event.type === 'peerDown' &&
    step.event.peer === leader &&
    leader === asFollowing(step.before)?.to &&
    startsElection(step),
  'leader-looking': (reason, step) =>
    comparesRounds(reason, step) &&
    reason.round > reason.ownRound &&
    isFromLeader(step) &&
    startsElection(step),
  'no-quorum': (reason, step) => {
    const { tickMs, syncLimit, initLimit } = step.before.options;
    const limitMs = tickMs * (asLeading(step.before)?.phase === 'synchronization' ? initLimit : syncLimit);
    const recent = listFollowers(step.before).filter(
      (each) => step.event.now - each.lastMessageAt <= limitMs,
    );
    return counts(reason, step, 1 + recent.length, false) && resigns(step);
  },
  'discovery-stalled': (_, step) =>
    asLeading(step.before)?.phase === 'discovery' && step.event.type === 'timeout' && resigns(step),
  voted: (reason, step) =>
    isOwn(reason, step) &&
    isCandidate(step, reason.node, reason) &&
    compare(reason, historyOf(step.before)) >= 0 &&
    votesFor(reason.node, step),
  'voted-for-self': (reason, step) => {
    const behind = Object.values(listNotifications(step)).filter(
      ({ history }) => compare({ epoch: history.epoch, zxid: show(history.zxid) }, reason) <= 0,
    );
    const { self, voters } = step.before;
    return (
      isCandidate(step, self, reason) && behind.length + 1 >= majority(voters.length) && votesFor(self, step)
    );
  },
  'vote-kept': (reason, step) =>
    reason.node === asLooking(step.before)?.vote?.leader &&
    isCandidate(step, reason.node, reason) &&
    votesFor(reason.node, step),
  'no-candidate': (_, step) => is(step.message, 'notification') && asLooking(step.after)?.vote === null,
  'too-few-votes': (reason, step) =>
    counts(reason, step, countVotes(step), false) && asLooking(step.after)?.vote?.leader === step.after.self,
  'awaiting-better-candidate': (reason, step) =>
    counts(reason, step, countVotes(step), true) &&
    reason.count <= step.after.connectedVoters.length &&
    asLooking(step.after)?.isSettling === true,
  elected: (reason, step) => {
    const { event, after } = step;
    const lost =
      event.type === 'peerDown' && listNotifications(step)[event.peer]?.vote?.leader === after.self;
    return counts(reason, step, countVotes(step) - Number(lost), true) && after.role.name === 'leading';
  },
  'leadership-announced': (_, { before, sent }) =>
    before.role.name === 'leading' &&
    sent.some((each) => is(each, 'notification') && each.state === 'leading'),
  'leader-found': (_, { message, after, from }) =>
    is(message, 'notification') && message.state === 'leading' && asFollowing(after)?.to === from,
  'election-over': ({ leader }, step) =>
    step.before.role.name !== 'looking' &&
    leader === (asFollowing(step.before)?.to ?? step.before.self) &&
    isIgnored(step),
  'older-round': (reason, step) =>
    comparesRounds(reason, step) &&
    reason.round < reason.ownRound &&
    isIgnored({ ...step, effects: [] }) &&
    sends(step, 'notification'),
  'sender-disconnected': (_, step) =>
    !step.before.connectedVoters.includes(step.from ?? '') && isIgnored(step),
  'candidate-gone': ({ node }, step) =>
    step.event.type === 'peerDown' &&
    step.event.peer === node &&
    node === asLooking(step.before)?.vote?.leader &&
    startsElection(step),
  'round-expired': ({ node }, step) =>
    node === asLooking(step.before)?.vote?.leader &&
    step.event.now - (asLooking(step.before)?.since ?? 0) > timeoutMs(step.before) &&
    startsElection(step),
  'first-epoch': ({ leader }, { event, after: { voters, epochs, options } }) =>
    event.type === 'start' &&
    options.fastElections &&
    leader === voters[0] &&
    epochs.acceptedEpoch === 1 &&
    epochs.acceptedFrom === leader,
  'winner-predicted': (reason, step) => {
    const { connectedVoters, options, self } = step.before;
    const isBeaten = (node: string): boolean => {
      const { epoch, zxid } = listNotifications(step)[node]?.history ?? { epoch: Number.NaN };
      return compare(reason, { epoch, zxid: show(zxid) }) >= 0;
    };
    return (
      options.fastElections &&
      isCandidate(step, reason.node, reason) &&
      (isOff(step.before, 'most-recent-history') || connectedVoters.every(isBeaten)) &&
      reason.node === (asLeading(step.after) ? self : asFollowing(step.after)?.to)
    );
  },

  'too-few-followers': (reason, step) =>
    counts(reason, step, 1 + listFollowers(step.after).length, false) && asLeading(step.after)?.epoch === 0,
  'epoch-proposed': (reason, step) => {
    const promised = [step.before.epochs, ...listFollowers(step.after)].map((each) => each.acceptedEpoch);
    return (
      counts(reason, step, promised.length, true) &&
      reason.epoch === Math.max(...promised) + 1 &&
      reason.epoch === asLeading(step.after)?.epoch
    );
  },
  'later-epoch': ({ epoch, promised }, step) =>
    is(step.message, 'followerInfo') &&
    promised === step.message.acceptedEpoch &&
    leads(epoch, step) &&
    promised > epoch &&
    resigns(step),
  'epoch-promised': (reason, step) =>
    comparesEpochs(reason, step) &&
    reason.epoch > reason.promised &&
    step.after.epochs.acceptedEpoch === reason.epoch &&
    step.after.epochs.acceptedFrom === step.from,
  'promise-repeated': ({ epoch }, step) =>
    comparesEpochs({ epoch, promised: epoch }, step) &&
    step.before.epochs.acceptedFrom === step.from &&
    keepsState(step, 'ackEpoch') &&
    !answersPromise(step, false),
  'joined-without-promise': ({ epoch }, step) =>
    comparesEpochs({ epoch, promised: epoch }, step) &&
    step.before.epochs.acceptedFrom !== step.from &&
    keepsState(step, 'ackEpoch') &&
    !answersPromise(step, true),
  'epoch-refused': (reason, step) =>
    comparesEpochs(reason, step) &&
    reason.epoch < reason.promised &&
    keepsState(step, 'followerInfo', 'notification'),
  'older-proposal': (reason, step) =>
    is(step.message, 'propose') &&
    comparesEpochs(reason, step) &&
    reason.epoch < reason.promised &&
    !isOff(step.before, 'reject-older-epochs') &&
    isIgnored(step),
  'older-epoch-unchecked': (reason, step) =>
    comparesEpochs(reason, step) &&
    reason.epoch < reason.promised &&
    isOff(step.before, 'reject-older-epochs') &&
    (sends(step, 'ack') || asFollowing(step.after)?.epoch === reason.epoch),
  'too-few-promises': (reason, step) =>
    leads(reason.epoch, step) &&
    counts(reason, step, countPromises(step), false) &&
    asLeading(step.after)?.phase === 'discovery',
  'not-a-promise': ({ epoch }, step) =>
    leads(epoch, step) && is(step.message, 'ackEpoch') && !step.message.isPromise && keepsState(step),
  'quorum-promised': (reason, step) =>
    counts(reason, step, countPromises(step), true) &&
    leads(reason.epoch, step) &&
    step.after.epochs.currentEpoch === reason.epoch &&
    !(isOff(step.before, 'most-recent-history') && listAnswers(step).some((each) => each.isAhead)),
  'quorum-unreachable': (reason, step) =>
    leads(reason.epoch, step) && counts(reason, step, countPromises(step), false) && resigns(step),
  'follower-ahead': (reason, step) => isAhead(reason, step) && reason.node === step.from && keepsState(step),
  'behind-followers': (reason, step) =>
    isAhead(reason, step) && countPromises(step) < majority(step.before.voters.length) && resigns(step),
  'history-unchecked': (reason, step) =>
    isAhead(reason, step) &&
    isOff(step.before, 'most-recent-history') &&
    leads(step.after.epochs.currentEpoch, step),
  'vote-unchecked': (reason, step) =>
    isOwn(reason, step) &&
    isCandidate(step, reason.node, reason) &&
    isOff(step.before, 'most-recent-history') &&
    votesFor(reason.node, step),

  'diff-sent': ({ last, lacks }, step) =>
    reports(last, step) &&
    zxidAt(step.before, lengthOf(step.before) - lacks) === last &&
    sendsKeep(step, last) !== undefined,
  'trunc-sent': ({ last, keep }, step) =>
    reports(last, step) &&
    !holds(step.before, last) &&
    holds(step.before, keep) &&
    sendsKeep(step, keep) !== undefined,
  'snap-sent': ({ last, compacted }, step) =>
    reports(last, step) &&
    compacted === zxidAt(step.before, step.before.history.offset) &&
    compare({ epoch: 0, zxid: last }, { epoch: 0, zxid: compacted }) < 0 &&
    step.effects.some(({ type }) => type === 'sendSnapshot'),
  'history-kept': ({ last }, step) =>
    is(step.message, 'synchronize') &&
    last === show(step.message.keep) &&
    last === lastOf(step.before) &&
    last === lastOf(step.after) &&
    sends(step, 'ack'),
  'history-truncated': ({ last, keep }, { before, after }) =>
    last === lastOf(before) && keep === lastOf(after) && lengthOf(after) < lengthOf(before),
  'snapshot-accepted': ({ last, zxid }, { before, after }) =>
    last === lastOf(before) && before.installing === null && zxid === show(after.installing?.meta.zxid),
  'already-synchronizing': (_, step) =>
    is(step.message, 'synchronize', 'snap') &&
    asFollowing(step.before)?.phase !== 'discovery' &&
    keepsState(step),
  'history-changed': ({ last, reported }, step) =>
    is(step.message, 'synchronize', 'snap') &&
    reported === show(step.message.of) &&
    last === lastOf(step.before) &&
    last !== reported &&
    keepsState(step),
  'history-diverged': ({ keep }, step) =>
    is(step.message, 'synchronize') &&
    keep === show(step.message.keep) &&
    keep !== zxidAt(step.before, step.message.index) &&
    keepsState(step),
  'committed-transaction-kept': ({ keep }, step) =>
    is(step.message, 'synchronize') &&
    keep === show(step.message.keep) &&
    step.message.index < step.before.commitIndex &&
    keepsState(step),
  'not-synchronized': (_, step) =>
    isFromLeader(step) && asFollowing(step.after)?.phase === 'discovery' && keepsState(step),
  'history-incomplete': ({ index, ownIndex }, step) =>
    is(step.message, 'newLeader') &&
    index === step.message.index &&
    ownIndex === lengthOf(step.before) &&
    ownIndex < index &&
    keepsState(step, 'ack'),
  'epoch-adopted': ({ epoch, index }, { message, before, after }) =>
    is(message, 'newLeader') &&
    index === message.index &&
    lengthOf(before) >= index &&
    before.epochs.currentEpoch !== epoch &&
    after.epochs.currentEpoch === epoch,
  'already-adopted': ({ epoch }, step) =>
    step.before.epochs.currentEpoch === epoch &&
    asFollowing(step.after)?.epoch === epoch &&
    sends(step, 'ack'),
  'too-few-synchronized': (reason, step) =>
    leads(reason.epoch, step) &&
    counts(reason, step, countCopies(step.after, lengthOf(step.after)), false) &&
    senderOf(step.after, step)?.follows === true &&
    step.after.leader === null,
  established: (reason, step) =>
    leads(reason.epoch, step) &&
    counts(reason, step, countCopies(step.after, lengthOf(step.after)), true) &&
    step.before.leader === null &&
    step.after.leader === step.after.self,

  'proposal-stored': ({ zxid, last }, step) =>
    is(step.message, 'propose') &&
    zxid === show(step.message.transactions.at(-1)?.zxid) &&
    last === lastOf(step.before) &&
    zxid === lastOf(step.after) &&
    sends(step, 'ack'),
  'proposal-known': ({ last }, step) =>
    is(step.message, 'propose') &&
    step.message.index + step.message.transactions.length - 1 <= lengthOf(step.before) &&
    last === lastOf(step.before) &&
    keepsState(step, 'ack'),
  'proposal-gap': ({ missing, last }, step) =>
    is(step.message, 'propose') &&
    missing > 0 &&
    missing === step.message.index - 1 - lengthOf(step.before) &&
    last === lastOf(step.before) &&
    keepsState(step),
  'zxid-out-of-order': ({ last }, step) =>
    is(step.message, 'propose') &&
    step.message.index <= lengthOf(step.before) + 1 &&
    last === lastOf(step.before) &&
    keepsState(step),
  'too-few-acks': (reason, step) =>
    is(step.message, 'ack') &&
    reason.zxid === zxidAt(step.after, step.message.index) &&
    counts(reason, step, countCopies(step.after, step.message.index), false) &&
    step.after.commitIndex < step.message.index,
  committed: (reason, step) =>
    reason.zxid === zxidAt(step.after, step.after.commitIndex) &&
    counts(reason, step, countCopies(step.after, step.after.commitIndex), true) &&
    step.after.commitIndex > step.before.commitIndex,
  'nothing-new': (_, { message, before, after }) =>
    is(message, 'ack') && message.index <= before.commitIndex && after.commitIndex === before.commitIndex,
  'ack-not-counted': ({ epoch }, step) =>
    is(step.message, 'ack') && leads(epoch, step) && senderOf(step.after, step)?.follows === false,
  'commit-learned': ({ zxid }, step) =>
    isFromLeader(step) &&
    zxid === zxidAt(step.after, step.after.commitIndex) &&
    step.after.commitIndex > step.before.commitIndex,
  'commit-known': (_, step) =>
    is(step.message, 'commit') && step.message.index <= step.before.commitIndex && keepsState(step),
  'commit-ahead': ({ missing }, step) =>
    is(step.message, 'commit') &&
    missing > 0 &&
    missing === step.message.index - lengthOf(step.before) &&
    keepsState(step),
  'epoch-offered': ({ epoch }, step) =>
    leads(epoch, step) && step.sent.some((each) => is(each, 'leaderInfo') && each.epoch === epoch),
  'follower-unknown': (_, step) =>
    !is(step.message, 'followerInfo') &&
    senderOf(step.before, step) === undefined &&
    senderOf(step.after, step) !== undefined,
  'follower-joined': ({ epoch }, step) =>
    leads(epoch, step) &&
    senderOf(step.before, step)?.follows === false &&
    senderOf(step.after, step)?.follows === true,
  ping: (_, step) =>
    is(step.message, 'ping') && isFromLeader(step) && keepsState(step, 'ack') && sends(step, 'ack'),
  'snapshot-in-transit': (_, step) =>
    step.before.snapshotRecipients.includes(step.from ?? '') && keepsState(step),
  'snapshot-stale': ({ index, commitIndex }, step) =>
    is(step.message, 'snap') &&
    index === step.message.index &&
    commitIndex === step.before.commitIndex &&
    index <= commitIndex &&
    keepsState(step),
  'busy-with-snapshot': (_, step) =>
    (step.before.installing ?? step.before.taking) !== null && keepsState(step, 'ack'),

  'writes-too-early': ({ count }, { before, sent }) =>
    before.leader === before.self &&
    count ===
      sent
        .flatMap((each) => (is(each, 'clientResponses') ? each.responses : []))
        .filter(({ status }) => status === 'retry').length,
  'epoch-implausible': (reason, step) =>
    comparesEpochs(reason, step) &&
    reason.epoch - reason.promised > maxCounterJump &&
    keepsState(step, 'notification'),
  'no-epoch-left': (_, step) => step.before.epochs.acceptedEpoch === maxCounter && !sends(step, 'leaderInfo'),
  'epoch-not-reached': (_, step) =>
    (is(step.message, 'snap')
      ? step.message.zxid.epoch > step.message.epoch
      : asLeading(step.before)?.phase === 'discovery') && keepsState(step),
  'ack-beyond-history': ({ index, ownIndex }, step) =>
    is(step.message, 'ack') &&
    index === step.message.index &&
    ownIndex === lengthOf(step.before) &&
    index > ownIndex,
};

/** Random faults seldom reach these reasons, so ZAB's `reasons.test.ts` does. */
const rare = [
  'wrong-role',
  'discovery-stalled',
  'later-epoch',
  'joined-without-promise',
  'epoch-refused',
  'not-a-promise',
  'quorum-unreachable',
  'follower-ahead',
  'behind-followers',
  'own-promise-unsaved',
  'history-changed',
  'history-diverged',
  'committed-transaction-kept',
  'zxid-out-of-order',
  'snapshot-stale',
  'busy-with-snapshot',
  'counter-too-high',
  'epoch-implausible',
  'no-epoch-left',
  'epoch-not-reached',
  'ack-beyond-history',
  'older-epoch-unchecked',
];
/** The reasons in `clientRules` that need a change of members, a leader that is not ready, or an overloaded one. */
const unreached = ['servers-received', 'read-awaits-commit', 'requests-postponed'];

const { zab } = simulatedProtocols;
const equivocator = new Map([['node1', { strategies: ['equivocating'], plan: 1, colluders: [] }]] as const);
const switches: readonly SafetyRule[] = ['reject-older-epochs', 'most-recent-history'];

test('every delivered message has a reason, which is the branch that the code took', () => {
  const checker = new ReasonChecker(zab, zabRules, { server: oracle, client: clientOracle });
  const seeds = Array.from({ length: 12 }, (_, i) => i + 1);
  for (const seed of listSeeds(seeds, 60)) {
    const sampled = {
      ...(zab.sampleOptions(seedRandom(seed, 'reasons')) as object),
      fastElections: seed % 5 < 2,
    };
    const protocolOptions = seed % 4 === 0 ? { ...sampled, unsafeDisabledRules: switches } : sampled;
    const byzantineNodes = seed % 6 === 1 ? equivocator : undefined;
    checker.run({ seed, nodes: 3 + (seed % 3), steps: 1_200, protocolOptions, byzantineNodes });
    expect(checker.problems, `seed ${seed}`).toEqual([]);
  }
  if (!isSweep) expect([...rare, ...unreached]).toEqual(expect.arrayContaining([...checker.unseen]));
}, 180_000);
