// @module-tag seeded

import { majority, type SafetyRule, seedRandom } from '@quorate/protocols/core';
import { getAllVoters, isVoter } from '@quorate/protocols/raft/configuration.js';
import { getTermAtIndex, lastIndex, lastTerm } from '@quorate/protocols/raft/log.js';
import type { RaftMessage } from '@quorate/protocols/raft/messages.js';
import { raftRules } from '@quorate/protocols/raft/rules.js';
import type { RaftState } from '@quorate/protocols/raft/state.js';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { expect, test } from 'vitest';
import { clientOracle, createRequestOracle, isIgnored } from '../../testing/client-reasons.js';
import { type ObservedStep, ReasonChecker, type ReasonOracle } from '../../testing/reasons.js';
import { simulatedProtocols } from '../simulated.js';

type Step = ObservedStep<RaftState, RaftMessage>;
type Of<Type> = Extract<RaftMessage, { type: Type }>;

const quorumOf = ({ configuration: { voters, incoming }, options }: RaftState) =>
  incoming ? null : options.quorumSize || majority(voters.length);
const isOff = ({ options }: RaftState, rule: SafetyRule) => options.unsafeDisabledRules.includes(rule);
const termOf = ({ message }: Step) =>
  message !== undefined && 'term' in message ? message.term : Number.NaN;
const is = <Type extends RaftMessage['type']>(
  message: RaftMessage | undefined,
  ...types: Type[]
): message is Of<Type> => types.some((type) => type === message?.type);

/** Returns whether the step answered yes or no, or undefined if it did not answer. */
function answerOf({ sent }: Step): boolean | undefined {
  return sent.flatMap((each) =>
    'voteGranted' in each ? each.voteGranted : 'success' in each ? each.success : [],
  )[0];
}

function comparesLogs(
  reason: {
    lastLogTerm: number;
    lastLogIndex: number;
    ownLastTerm: number;
    ownLastIndex: number;
    isPreVote?: boolean;
  },
  step: Step,
  order: 'older' | 'shorter' | 'behind' | 'up-to-date',
): boolean {
  const { message, before } = step;
  if (!is(message, 'requestVote', 'requestPreVote')) return false;
  const [terms, lengths] = [
    message.lastLogTerm - lastTerm(before.log),
    message.lastLogIndex - lastIndex(before.log),
  ];
  const actual = terms < 0 ? 'older' : terms === 0 && lengths < 0 ? 'shorter' : 'up-to-date';
  return (
    (order === 'behind' ? actual !== 'up-to-date' : actual === order) &&
    answerOf(step) === (order === 'behind' || order === 'up-to-date') &&
    (reason.isPreVote ?? is(message, 'requestPreVote')) === is(message, 'requestPreVote') &&
    [reason.lastLogTerm, reason.lastLogIndex, reason.ownLastTerm, reason.ownLastIndex].join() ===
      [message.lastLogTerm, message.lastLogIndex, lastTerm(before.log), lastIndex(before.log)].join()
  );
}

/** Checks a count of votes against those that the candidate had before, and the one that this step adds. */
function countsVotes(
  reason: { term: number; votes: number; needed: number | null; isGranted?: boolean },
  step: Step,
) {
  const { before, message, from } = step;
  if (!('votes' in before.role)) return false;
  const isGranted = message === undefined || ('voteGranted' in message && message.voteGranted);
  const votes = { ...before.role.votes, [from ?? before.self]: isGranted ? 'yes' : 'no' };
  const granted = getAllVoters(before.configuration).filter((node) => votes[node] === 'yes');
  const isWon = reason.isGranted === undefined;
  return (
    [reason.term, reason.votes, reason.needed].join() ===
      [before.currentTerm, granted.length, quorumOf(before)].join() &&
    (reason.isGranted ?? true) === isGranted &&
    (reason.needed === null || reason.votes >= reason.needed === isWon)
  );
}

function listHolders({ role, self, durability, configuration }: RaftState, index: number) {
  return getAllVoters(configuration).filter((node) => {
    const progress = role.name === 'leader' ? role.progress[node] : undefined;
    return (
      (node === self
        ? durability.durableIndex
        : progress?.hasLostEntries
          ? 0
          : (progress?.matchIndex ?? 0)) >= index
    );
  });
}

function mismatches(
  reason: { prevLogIndex: number; prevLogTerm: number; ownTerm: number | null },
  { message, before }: Step,
) {
  return (
    is(message, 'appendEntries') &&
    reason.prevLogIndex === message.prevLogIndex &&
    reason.prevLogTerm === message.prevLogTerm &&
    reason.ownTerm === getTermAtIndex(before.log, message.prevLogIndex) &&
    reason.ownTerm !== reason.prevLogTerm
  );
}

const keepsLog = ({ before, after }: Step) => JSON.stringify(before.log) === JSON.stringify(after.log);
const stepsDown = ({ before, after }: Pick<Step, 'before' | 'after'>) =>
  before.role.name === 'leader' && after.role.name === 'follower';
const campaigns = ({ after }: Step) => after.role.name === 'candidate' && after.votedFor === after.self;

const oracle: Omit<
  ReasonOracle<typeof raftRules, Step>,
  Exclude<keyof typeof clientOracle, 'not-permitted'>
> = {
  ...createRequestOracle<RaftState, RaftMessage>({
    getPending: ({ role }) => (role.name === 'leader' ? role : null),
    getLeader: ({ leader }) => leader,
    countConfirmations: ({ role, self, configuration }, round) =>
      getAllVoters(configuration).filter(
        (node) => node === self || (role.name === 'leader' && (role.progress[node]?.round ?? 0) >= round),
      ).length,
    getQuorumSize: quorumOf,
    getCounter: ({ currentTerm }) => currentTerm,
  }),
  'vote-unsaved': ({ term, votedFor }, { after, effects }) =>
    isOff(after, 'save-vote') &&
    term === after.currentTerm &&
    votedFor === after.votedFor &&
    !JSON.stringify(effects.filter(({ type }) => type === 'persist')).includes(`"votedFor":"`),
  'read-unconfirmed': ({ client, index }, { before, after, message, effects }) =>
    isOff(before, 'confirm-reads') &&
    is(message, 'clientRequests') &&
    client === message.client &&
    index === after.commitIndex &&
    effects.some((each) => each.type === 'query' && each.atIndex === index),
  'higher-term': ({ term, ownTerm, was }, step) =>
    term === termOf(step) &&
    ownTerm === step.before.currentTerm &&
    ownTerm < term &&
    was === step.before.role.name &&
    step.after.currentTerm >= term,
  'stale-request': ({ term, ownTerm }, step) =>
    term === termOf(step) &&
    ownTerm === step.after.currentTerm &&
    term < ownTerm &&
    step.sent.length > 0 &&
    !answerOf(step),
  'stale-response': ({ term, ownTerm }, step) =>
    term === termOf(step) && ownTerm === step.before.currentTerm && term < ownTerm && isIgnored(step),
  'election-timeout': ({ term, wasCandidate }, step) =>
    step.event.type === 'timeout' &&
    campaigns(step) &&
    term === step.after.currentTerm &&
    wasCandidate === (step.before.role.name === 'candidate'),
  'too-few-votes': (reason, step) => countsVotes(reason, step) && step.after.role.name === 'candidate',
  elected: (reason, step) => countsVotes(reason, step) && step.after.role.name === 'leader',
  'late-vote': ({ role }, step) => role === step.before.role.name && role !== 'candidate' && isIgnored(step),
  'already-voted': ({ term, votedFor }, step) =>
    term === step.before.currentTerm &&
    votedFor === step.before.votedFor &&
    votedFor !== step.from &&
    answerOf(step) === false,
  'log-older': (reason, step) => comparesLogs(reason, step, 'older'),
  'log-shorter': (reason, step) => comparesLogs(reason, step, 'shorter'),
  'log-unchecked': (reason, step) =>
    comparesLogs(reason, step, 'behind') && isOff(step.before, 'election-restriction'),
  'vote-granted': (reason, step) =>
    comparesLogs(reason, step, 'up-to-date') &&
    step.after.votedFor === step.from &&
    reason.term === step.after.currentTerm,
  'leader-followed': ({ term }, { after, from }) =>
    after.role.name === 'follower' && after.leader === from && after.currentTerm === term,
  heartbeat: (_, step) =>
    is(step.message, 'appendEntries') &&
    step.message.entries.length === 0 &&
    answerOf(step) === true &&
    step.effects.some(({ type }) => type === 'setTimer'),
  'committed-entry-kept': ({ index, term, ownTerm }, { before }) =>
    index <= before.commitIndex && term !== ownTerm && getTermAtIndex(before.log, index) === ownTerm,
  'second-leader': ({ term }, step) =>
    term === termOf(step) && step.after.role.name === 'leader' && keepsLog(step),
  'entry-missing': ({ prevLogIndex, ownLastIndex }, step) =>
    is(step.message, 'appendEntries') &&
    prevLogIndex === step.message.prevLogIndex &&
    ownLastIndex === lastIndex(step.before.log) &&
    ownLastIndex < prevLogIndex &&
    answerOf(step) === false,
  'term-mismatch': (reason, step) => mismatches(reason, step) && answerOf(step) === false && keepsLog(step),
  'mismatch-unchecked': (reason, step) =>
    mismatches(reason, step) && answerOf(step) === true && isOff(step.before, 'log-consistency-check'),
  'entries-replaced': ({ index, term, ownTerm }, { before, after }) =>
    ownTerm === getTermAtIndex(before.log, index) &&
    term === getTermAtIndex(after.log, index) &&
    term !== ownTerm,
  'entries-stored': ({ prevLogIndex, prevLogTerm, ownTerm, first, last }, step) =>
    ownTerm === getTermAtIndex(step.before.log, prevLogIndex) &&
    is(step.message, 'appendEntries') &&
    [prevLogIndex, prevLogTerm].join() === [step.message.prevLogIndex, step.message.prevLogTerm].join() &&
    first === lastIndex(step.before.log) + 1 &&
    last === lastIndex(step.after.log) &&
    answerOf(step) === true,
  'entries-known': ({ last }, step) =>
    is(step.message, 'appendEntries') &&
    last === step.message.prevLogIndex + step.message.entries.length &&
    keepsLog(step) &&
    answerOf(step) === true,
  'commit-learned': ({ leaderCommit, index }, { message, after, effects }) =>
    is(message, 'appendEntries') &&
    leaderCommit === message.leaderCommit &&
    index === after.commitIndex &&
    index <= leaderCommit &&
    effects.some(({ type }) => type === 'commit'),
  'retry-earlier': ({ prevLogIndex, nextIndex }, { message, after: { role }, from = '' }) =>
    is(message, 'appendEntriesResponse') &&
    !message.success &&
    prevLogIndex === message.prevLogIndex &&
    role.name === 'leader' &&
    nextIndex === role.progress[from]?.nextIndex,
  'late-rejection': ({ prevLogIndex }, { message, effects }) =>
    is(message, 'appendEntriesResponse') &&
    !message.success &&
    prevLogIndex === message.prevLogIndex &&
    !effects.some((effect) => effect.type === 'note' && effect.code === 'append-rejected'),
  'too-few-copies': ({ index, copies, needed }, { before, after }) =>
    index > after.commitIndex &&
    after.commitIndex === before.commitIndex &&
    copies === listHolders({ ...after, configuration: before.configuration }, index).length &&
    needed === quorumOf(before) &&
    copies < (needed ?? Number.POSITIVE_INFINITY),
  committed: ({ index, copies, needed }, { before, after }) =>
    index === after.commitIndex &&
    index > before.commitIndex &&
    getTermAtIndex(before.log, index) === before.currentTerm &&
    needed === quorumOf(before) &&
    copies >= (needed ?? 1) &&
    // A leader that has committed its own removal has forgotten its followers.
    (stepsDown({ before, after }) ||
      copies === listHolders({ ...after, configuration: before.configuration }, index).length),
  'nothing-new': (_, { before, after, from = '' }) =>
    after.commitIndex === before.commitIndex && !listHolders(after, after.commitIndex + 1).includes(from),
  'not-leader': ({ role }, step) => role === step.before.role.name && role !== 'leader' && isIgnored(step),
  'older-term-entry': ({ index, entryTerm, term }, { before, after }) =>
    entryTerm === getTermAtIndex(before.log, index) &&
    term === before.currentTerm &&
    entryTerm !== term &&
    after.commitIndex < index &&
    listHolders(after, index).length >= (quorumOf(before) ?? 1),
  'older-term-committed': ({ index, entryTerm, term }, { before, after }) =>
    entryTerm === getTermAtIndex(before.log, index) &&
    term === before.currentTerm &&
    entryTerm !== term &&
    after.commitIndex === index &&
    isOff(before, 'commit-current-term-only'),
  'snapshot-accepted': ({ index, commitIndex }, { before, after }) =>
    after.installing?.index === index && commitIndex === before.commitIndex && commitIndex < index,
  'snapshot-stale': ({ index, commitIndex }, { before, message, effects }) =>
    is(message, 'installSnapshot') &&
    index === message.lastIncludedIndex &&
    commitIndex === before.commitIndex &&
    index <= commitIndex &&
    !effects.some(({ type }) => type === 'installSnapshot'),
  'installing-snapshot': (_, step) => step.before.installing !== null && keepsLog(step) && !answerOf(step),
  'not-a-member': (_, step) => !isVoter(step.before.configuration, step.from ?? '') && isIgnored(step),
  'change-requested': (_, { message, before }) =>
    is(message, 'controlRequest') && message.action.kind === 'reconfigure' && before.role.name === 'leader',
  removed: (_, step) => stepsDown(step) && !isVoter(step.after.configuration, step.after.self),
  'transfer-requested': ({ to }, { message, before }) =>
    is(message, 'controlRequest') &&
    'to' in message.action &&
    message.action.to === to &&
    before.role.name === 'leader',
  'timeout-now': (_, step) => is(step.message, 'timeoutNow') && campaigns(step),
  'cannot-campaign': (_, step) =>
    is(step.message, 'timeoutNow') && !step.sent.some((each) => is(each, 'requestVote')),
  'pre-vote-started': ({ term }, { before, event }) =>
    event.type === 'timeout' && before.options.preVote && term === before.currentTerm,
  'older-term': ({ term, ownTerm }, step) =>
    is(step.message, 'requestPreVote') &&
    term === termOf(step) &&
    ownTerm === step.before.currentTerm &&
    term < ownTerm &&
    answerOf(step) === false,
  'pre-vote-granted': (reason, step) =>
    is(step.message, 'requestPreVote') && comparesLogs(reason, step, 'up-to-date'),
  'too-few-pre-votes': (reason, step) =>
    countsVotes(reason, step) && step.after.role.name === 'pre-candidate',
  'pre-vote-won': (reason, step) => countsVotes(reason, step) && campaigns(step),
  'late-pre-vote': (_, step) => is(step.message, 'requestPreVoteResponse') && isIgnored(step),
  'leader-active': ({ isLeader, isPreVote }, step) =>
    step.before.options.checkQuorum &&
    isLeader === (step.before.role.name === 'leader') &&
    (isLeader || step.event.now < step.before.leaderActiveUntil) &&
    isPreVote === is(step.message, 'requestPreVote') &&
    !answerOf(step),
  'no-quorum': (_, step) =>
    stepsDown(step) && step.event.type === 'timeout' && step.before.options.checkQuorum,
  'clock-jumped': (_, step) => stepsDown(step) && step.event.type === 'clockJumped',
  'learner-ahead': ({ term }, step) =>
    term === termOf(step) && step.before.configuration.learners.includes(step.from ?? '') && campaigns(step),
};

const { raft } = simulatedProtocols;
const equivocator = new Map([['node1', { strategies: ['equivocating'], plan: 1, colluders: [] }]] as const);
const switches: readonly SafetyRule[] = [
  'election-restriction',
  'log-consistency-check',
  'commit-current-term-only',
];

test('every delivered message has a reason, which is the branch that the code took', () => {
  const checker = new ReasonChecker(raft, raftRules, { server: oracle, client: clientOracle });
  for (const seed of listSeeds(
    Array.from({ length: 24 }, (_, i) => i + 1),
    60,
  )) {
    const sampled = raft.sampleOptions(seedRandom(seed, 'reasons')) as object;
    const protocolOptions = seed % 4 === 0 ? { ...sampled, unsafeDisabledRules: switches } : sampled;
    const byzantineNodes = seed % 6 === 1 ? equivocator : undefined;
    checker.run({ seed, nodes: 3 + (seed % 3), steps: 1_500, protocolOptions, byzantineNodes });
    expect(checker.problems, `seed ${seed}`).toEqual([]);
  }
  for (const protocolOptions of [
    { unsafeDisabledRules: ['save-vote', 'confirm-reads'] },
    { quorumSize: 1 },
    { quorumSize: 3 },
  ])
    checker.run({ seed: 2, nodes: 3, steps: 600, protocolOptions, stopOnInvariants: new Set() });
  expect(checker.problems).toEqual([]);
  // Random faults seldom reach these. The protocol's unit tests cover their branches.
  const rare = [
    'second-leader',
    'committed-entry-kept',
    'mismatch-unchecked',
    'older-term-committed',
    'snapshot-stale',
    'removed',
    'cannot-campaign',
    'counter-too-high',
    'learner-ahead',
  ];
  if (!isSweep) expect(rare).toEqual(expect.arrayContaining([...checker.unseen]));
}, 180_000);
