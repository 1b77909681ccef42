import type { PaxosMessage } from '@quorate/shared/consensus/paxos';
import type { NodeId } from '@quorate/shared/core';
import { type Arrival, you } from '../cluster.js';
import type { PaxosCluster, Proposed } from './paxos-cluster.js';

/** The four nodes other than the learner's. */
export type Cast = readonly [a: NodeId, b: NodeId, c: NodeId, d: NodeId];

/**
 * Drives a fresh cluster until a message of interest reaches the learner's node, and returns that message. No
 * value is ever chosen, because no proposal reaches a quorum of three acceptors.
 */
type Scene = <Seen>(
  cluster: PaxosCluster<Seen>,
  cast: Cast,
  words: readonly [string, string, string],
) => Promise<Arrival<PaxosMessage, Seen>>;

/**
 * Scenarios in which the learner's node promises or accepts. Each key names the explanation in the UI
 * strings.
 */
export const accepted = {
  newerNumber: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.post('hold', 'Accept', a, you, b, c, d);
    await cluster.propose(a, first);
    return cluster.heard('prepare', b, () => cluster.propose(b, second));
  },

  tellsWord: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.post('hold', 'Accept', a, b, c, d);
    await cluster.propose(a, first);
    return cluster.heard('prepare', b, () => cluster.propose(b, second));
  },

  notAsked: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.post('hold', 'Accept', a, you, b, c, d);
    await cluster.propose(a, first);
    await cluster.post('hold', 'Prepare', b, you);
    await cluster.post('hold', 'Accept', b, a, c, d);
    return cluster.heard('accept', b, () => cluster.propose(b, second));
  },

  otherWord: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.post('hold', 'Accept', a, b, c, d);
    await cluster.propose(a, first);
    // Keep the Prepare from the nodes that accepted the first value, because they would report it.
    await cluster.post('hold', 'Prepare', b, you, a);
    await cluster.post('hold', 'Accept', b, a, c, d);
    return cluster.heard('accept', b, () => cluster.propose(b, second));
  },
} as const satisfies { readonly [name: string]: Scene };

/** Scenarios in which the learner's node rejects the request. */
export const refused = {
  lateNumber: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.post('hold', 'Prepare', a, you);
    await cluster.post('hold', 'Accept', a, you, b, c, d);
    await cluster.post('hold', 'Accept', b, you, a, c, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    return cluster.heard('prepare', a, () => cluster.post('deliver', 'Prepare', a, you));
  },

  brokenPromise: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.post('hold', 'Accept', a, you, b, c, d);
    await cluster.post('hold', 'Accept', b, you, a, c, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    return cluster.heard('accept', a, () => cluster.post('deliver', 'Accept', a, you));
  },

  newerAccepted: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.post('hold', 'Accept', a, you, b, c, d);
    await cluster.post('hold', 'Accept', b, a, c, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    return cluster.heard('accept', a, () => cluster.post('deliver', 'Accept', a, you));
  },

  sameWord: async (cluster, [a, b, c, d], [first, second, third]) => {
    await cluster.post('hold', 'Accept', a, b, c, d);
    await cluster.post('hold', 'Accept', b, you, a, c, d);
    await cluster.post('hold', 'Accept', c, you, a, b, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    await cluster.propose(c, third);
    return cluster.heard('accept', b, () => cluster.post('deliver', 'Accept', b, you));
  },
} as const satisfies { readonly [name: string]: Scene };

/**
 * The scenario in which the learner is the proposer and must pick the value. Two acceptors report different
 * accepted values in their promises, while the learner's node wants a third value.
 */
export async function highestWord<Seen>(
  cluster: PaxosCluster<Seen>,
  [a, b, c, d]: Cast,
  [first, second, third]: readonly [string, string, string],
): Promise<Proposed> {
  await cluster.post('hold', 'Accept', a, you, b, c, d);
  await cluster.post('hold', 'Accept', b, you, a, c, d);
  await cluster.post('hold', 'Accept', you, a, b, c, d);
  // Keep the Prepare from the node that accepted the first value, because it would report it.
  await cluster.post('hold', 'Prepare', b, a);
  await cluster.post('hold', 'Prepare', you, c, d);
  await cluster.propose(a, first);
  await cluster.propose(b, second);
  return cluster.proposeYours(third);
}

export const scenes = { ...accepted, ...refused };

/** The Paxos rule that determines the answer in each scenario. */
export const ruleOf = {
  newerNumber: 'promise',
  tellsWord: 'promise',
  lateNumber: 'promise',
  notAsked: 'accept',
  otherWord: 'accept',
  brokenPromise: 'accept',
  newerAccepted: 'accept',
  sameWord: 'accept',
} as const satisfies { readonly [scene in keyof typeof scenes]: string };
