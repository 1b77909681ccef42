import type { RaftMessage } from '@quorate/shared/consensus/raft';
import type { NodeId } from '@quorate/shared/core';
import { type Arrival, you } from '../cluster.js';
import type { RaftCluster } from './raft-cluster.js';

/** The nodes other than the learner's: the leader at the start of the scenario, and three followers. */
export type Cast = readonly [leader: NodeId, a: NodeId, b: NodeId, c: NodeId];

/**
 * Drives a stable cluster until a message of interest reaches the learner's node, and returns that message.
 * `words` are commands that the scenario may submit.
 */
type Scene = <Seen>(
  cluster: RaftCluster<Seen>,
  cast: Cast,
  words: readonly [string, string, string],
) => Promise<Arrival<RaftMessage, Seen>>;

const to = (others: readonly NodeId[], from: NodeId) => others.map((other) => [from, other] as const);

/** Returns the links in both directions between `node` and each of `others`. */
const apart = (node: NodeId, others: readonly NodeId[]) =>
  others.flatMap((other) => [[node, other] as const, [other, node] as const]);

/**
 * Scenarios in which the learner's node grants the vote or accepts the entries. Each key names the
 * explanation in the UI strings.
 */
export const accepted = {
  newTerm: (cluster, [, a]) => cluster.heard('requestVote', a, () => cluster.stand(a)),

  askedTwice: async (cluster, [leader, a, b, c]) => {
    await cluster.cut(...apart(a, [leader, b, c]));
    await cluster.post('hold', 'RequestVote', a, you);
    await cluster.stand(a);
    await cluster.settle();
    await cluster.post('copy', 'RequestVote', a, you);
    await cluster.settle();
    return cluster.heard('requestVote', a, () => cluster.post('deliver', 'RequestVote', a, you));
  },

  longerLog: async (cluster, [leader, a], [word]) => {
    await cluster.cut([leader, you]);
    await cluster.say(leader, word);
    await cluster.cut();
    return cluster.heard('requestVote', a, () => cluster.stand(a));
  },

  newerLog: async (cluster, [leader, a, b, c], words) => {
    await cluster.cut(...to([a, b, c], leader));
    await cluster.say(leader, ...words);
    await cluster.cut(...apart(leader, [a, b, c, you]), [a, you]);
    await cluster.elect(a);
    await cluster.cut(...apart(leader, [a, b, c, you]));
    return cluster.heard('requestVote', b, () => cluster.stand(b));
  },

  youLead: async (cluster, [, a]) => {
    await cluster.elect(you);
    return cluster.heard('requestVote', a, () => cluster.stand(a));
  },

  nextEntry: (cluster, [leader], [word]) =>
    cluster.heard('appendEntries', leader, () => cluster.say(leader, word)),

  otherWord: async (cluster, [leader, a, b, c], [word]) => {
    await cluster.cut(...to([a, b, c], leader));
    await cluster.say(leader, word);
    await cluster.cut(...apart(leader, [a, b, c, you]));
    return cluster.heard('appendEntries', a, () => cluster.stand(a));
  },

  otherWon: async (cluster, [leader, a, b, c]) => {
    await cluster.cut(...apart(you, [leader, b, c]));
    await cluster.stand(you);
    return cluster.heard('appendEntries', a, () => cluster.stand(a));
  },
} as const satisfies { readonly [name: string]: Scene };

/** Scenarios in which the learner's node rejects the request. */
export const refused = {
  lateRequest: async (cluster, [leader, a, b, c]) => {
    const [fromA, fromB] = [to([leader, b, c], a), to([leader, a, c], b)];
    await cluster.post('hold', 'RequestVote', a, you);
    await cluster.cut(...fromA, ...fromB, [b, you]);
    await cluster.stand(a);
    await cluster.stand(b);
    await cluster.settle();
    await cluster.cut(...fromA, ...fromB);
    await cluster.stand(b);
    await cluster.settle();
    return cluster.heard('requestVote', a, () => cluster.post('deliver', 'RequestVote', a, you));
  },

  votedAlready: async (cluster, [leader, a, b, c]) => {
    await cluster.cut(...to([leader, b, c], a), ...to([leader, a, c], b));
    await cluster.post('hold', 'RequestVote', b, you);
    await cluster.stand(a);
    await cluster.stand(b);
    await cluster.settle();
    return cluster.heard('requestVote', b, () => cluster.post('deliver', 'RequestVote', b, you));
  },

  shorterLog: async (cluster, [leader, a], [word]) => {
    await cluster.cut([leader, a]);
    await cluster.say(leader, word);
    await cluster.cut();
    return cluster.heard('requestVote', a, () => cluster.stand(a));
  },

  olderLog: async (cluster, [leader, a, b, c], words) => {
    await cluster.cut(...apart(leader, [a, b, c, you]));
    await cluster.say(leader, ...words);
    await cluster.elect(a);
    // The old leader learns the new term but does not receive the new leader's entries.
    await cluster.cut(...apart(leader, [a, c, you]));
    await cluster.post('hold', 'AppendEntries', b, leader);
    await cluster.elect(b);
    await cluster.cut();
    return cluster.heard('requestVote', leader, () => cluster.stand(leader));
  },

  oldLeader: async (cluster, [leader, a, b, c], [word]) => {
    await cluster.cut(...apart(leader, [a, b, c, you]));
    await cluster.elect(a);
    await cluster.cut();
    return cluster.heard('appendEntries', leader, () => cluster.say(leader, word));
  },

  missedOne: async (cluster, [leader], [word, second]) => {
    await cluster.cut([leader, you]);
    await cluster.say(leader, word);
    await cluster.cut();
    return cluster.heard('appendEntries', leader, () => cluster.say(leader, second));
  },

  otherBefore: async (cluster, [leader, a, b, c], [word]) => {
    await cluster.cut(...to([a, b, c], leader));
    await cluster.say(leader, word);
    await cluster.cut(...apart(leader, [a, b, c, you]), [a, you]);
    await cluster.elect(a);
    await cluster.cut(...apart(leader, [a, b, c, you]));
    return cluster.heard('appendEntries', b, () => cluster.stand(b));
  },
} as const satisfies { readonly [name: string]: Scene };

export const scenes = { ...accepted, ...refused };

/** The rule from the Raft paper that determines the answer in each scenario. */
export const ruleOf = {
  newTerm: 'one-vote',
  askedTwice: 'one-vote',
  votedAlready: 'one-vote',
  otherWon: 'one-vote',
  youLead: 'terms',
  lateRequest: 'terms',
  oldLeader: 'terms',
  longerLog: 'election-restriction',
  newerLog: 'election-restriction',
  shorterLog: 'election-restriction',
  olderLog: 'election-restriction',
  nextEntry: 'log-matching',
  missedOne: 'log-matching',
  otherBefore: 'log-matching',
  otherWord: 'log-matching',
} as const satisfies { readonly [scene in keyof typeof scenes]: string };
