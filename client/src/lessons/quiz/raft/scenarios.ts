import type { NodeId } from '@quorate/shared/core';
import type { RaftMessage } from '@quorate/shared/protocols/raft';
import { type CapturedMessage, studentNodeId } from '../quiz-cluster.js';
import type { RaftQuizCluster } from './raft-cluster.js';

/**
 * The nodes other than the one that the student plays: the leader at the start of the scenario, and three
 * followers.
 */
export type RaftQuizPeerIds = readonly [leader: NodeId, a: NodeId, b: NodeId, c: NodeId];

/**
 * A script that sets up one quiz question. It drives the cluster until the question's message reaches the
 * student's node, and returns that message. `values` are commands that the script may submit.
 */
type Scenario = <Seen>(
  cluster: RaftQuizCluster<Seen>,
  cast: RaftQuizPeerIds,
  values: readonly [string, string, string],
) => Promise<CapturedMessage<RaftMessage, Seen>>;

const to = (others: readonly NodeId[], from: NodeId) => others.map((other) => [from, other] as const);

/** Returns the links in both directions between `node` and each of `others`. */
const isolate = (node: NodeId, others: readonly NodeId[]) =>
  others.flatMap((other) => [[node, other] as const, [other, node] as const]);

/**
 * Quiz scenarios in which the correct answer is to grant the vote or accept the entries. The UI looks up each
 * answer's explanation by the scenario's key.
 */
export const raftAcceptScenarios = {
  newTerm: (cluster, [, a]) => cluster.capture('requestVote', a, () => cluster.startElection(a)),

  duplicateRequest: async (cluster, [leader, a, b, c]) => {
    await cluster.cut(...isolate(a, [leader, b, c]));
    await cluster.control('hold', 'RequestVote', a, studentNodeId);
    await cluster.startElection(a);
    await cluster.settle();
    await cluster.control('copy', 'RequestVote', a, studentNodeId);
    await cluster.settle();
    return cluster.capture('requestVote', a, () =>
      cluster.control('deliver', 'RequestVote', a, studentNodeId),
    );
  },

  longerLog: async (cluster, [leader, a], [value]) => {
    await cluster.cut([leader, studentNodeId]);
    await cluster.submit(leader, value);
    await cluster.cut();
    return cluster.capture('requestVote', a, () => cluster.startElection(a));
  },

  newerLog: async (cluster, [leader, a, b, c], values) => {
    await cluster.cut(...to([a, b, c], leader));
    await cluster.submit(leader, ...values);
    await cluster.cut(...isolate(leader, [a, b, c, studentNodeId]), [a, studentNodeId]);
    await cluster.elect(a);
    await cluster.cut(...isolate(leader, [a, b, c, studentNodeId]));
    return cluster.capture('requestVote', b, () => cluster.startElection(b));
  },

  leaderStepsDown: async (cluster, [, a]) => {
    await cluster.elect(studentNodeId);
    return cluster.capture('requestVote', a, () => cluster.startElection(a));
  },

  nextEntry: (cluster, [leader], [value]) =>
    cluster.capture('appendEntries', leader, () => cluster.submit(leader, value)),

  otherValue: async (cluster, [leader, a, b, c], [value]) => {
    await cluster.cut(...to([a, b, c], leader));
    await cluster.submit(leader, value);
    await cluster.cut(...isolate(leader, [a, b, c, studentNodeId]));
    return cluster.capture('appendEntries', a, () => cluster.startElection(a));
  },

  otherWon: async (cluster, [leader, a, b, c]) => {
    await cluster.cut(...isolate(studentNodeId, [leader, b, c]));
    await cluster.startElection(studentNodeId);
    return cluster.capture('appendEntries', a, () => cluster.startElection(a));
  },
} as const satisfies { readonly [name: string]: Scenario };

/** Quiz scenarios in which the correct answer is to reject the request. */
export const raftRejectScenarios = {
  lateRequest: async (cluster, [leader, a, b, c]) => {
    const [fromA, fromB] = [to([leader, b, c], a), to([leader, a, c], b)];
    await cluster.control('hold', 'RequestVote', a, studentNodeId);
    await cluster.cut(...fromA, ...fromB, [b, studentNodeId]);
    await cluster.startElection(a);
    await cluster.startElection(b);
    await cluster.settle();
    await cluster.cut(...fromA, ...fromB);
    await cluster.startElection(b);
    await cluster.settle();
    return cluster.capture('requestVote', a, () =>
      cluster.control('deliver', 'RequestVote', a, studentNodeId),
    );
  },

  votedAlready: async (cluster, [leader, a, b, c]) => {
    await cluster.cut(...to([leader, b, c], a), ...to([leader, a, c], b));
    await cluster.control('hold', 'RequestVote', b, studentNodeId);
    await cluster.startElection(a);
    await cluster.startElection(b);
    await cluster.settle();
    return cluster.capture('requestVote', b, () =>
      cluster.control('deliver', 'RequestVote', b, studentNodeId),
    );
  },

  shorterLog: async (cluster, [leader, a], [value]) => {
    await cluster.cut([leader, a]);
    await cluster.submit(leader, value);
    await cluster.cut();
    return cluster.capture('requestVote', a, () => cluster.startElection(a));
  },

  olderLog: async (cluster, [leader, a, b, c], values) => {
    await cluster.cut(...isolate(leader, [a, b, c, studentNodeId]));
    await cluster.submit(leader, ...values);
    await cluster.elect(a);
    // The old leader learns the new term but does not receive the new leader's entries.
    await cluster.cut(...isolate(leader, [a, c, studentNodeId]));
    await cluster.control('hold', 'AppendEntries', b, leader);
    await cluster.elect(b);
    await cluster.cut();
    return cluster.capture('requestVote', leader, () => cluster.startElection(leader));
  },

  oldLeader: async (cluster, [leader, a, b, c], [value]) => {
    await cluster.cut(...isolate(leader, [a, b, c, studentNodeId]));
    await cluster.elect(a);
    await cluster.cut();
    return cluster.capture('appendEntries', leader, () => cluster.submit(leader, value));
  },

  missingEntry: async (cluster, [leader], [value, second]) => {
    await cluster.cut([leader, studentNodeId]);
    await cluster.submit(leader, value);
    await cluster.cut();
    return cluster.capture('appendEntries', leader, () => cluster.submit(leader, second));
  },

  previousEntryMismatch: async (cluster, [leader, a, b, c], [value]) => {
    await cluster.cut(...to([a, b, c], leader));
    await cluster.submit(leader, value);
    await cluster.cut(...isolate(leader, [a, b, c, studentNodeId]), [a, studentNodeId]);
    await cluster.elect(a);
    await cluster.cut(...isolate(leader, [a, b, c, studentNodeId]));
    return cluster.capture('appendEntries', b, () => cluster.startElection(b));
  },
} as const satisfies { readonly [name: string]: Scenario };

export const raftScenarios = { ...raftAcceptScenarios, ...raftRejectScenarios };

/** The rule from the Raft paper that determines the answer in each scenario. */
export const raftRuleByScenario = {
  newTerm: 'one-vote',
  duplicateRequest: 'one-vote',
  votedAlready: 'one-vote',
  otherWon: 'one-vote',
  leaderStepsDown: 'terms',
  lateRequest: 'terms',
  oldLeader: 'terms',
  longerLog: 'election-restriction',
  newerLog: 'election-restriction',
  shorterLog: 'election-restriction',
  olderLog: 'election-restriction',
  nextEntry: 'log-matching',
  missingEntry: 'log-matching',
  previousEntryMismatch: 'log-matching',
  otherValue: 'log-matching',
} as const satisfies { readonly [scenario in keyof typeof raftScenarios]: string };
