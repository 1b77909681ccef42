import type { PaxosMessage } from '@quorate/shared/consensus/paxos';
import type { NodeId } from '@quorate/shared/core';
import { type Arrival, you } from '../cluster.js';
import type { PaxosCluster, Proposed } from './paxos-cluster.js';

/** Four nodes beside yours. */
export type Cast = readonly [a: NodeId, b: NodeId, c: NodeId, d: NodeId];

/**
 * Brings a message to your node that a student should think about, and answers with it. Nobody has proposed anything before, and nothing is
 * chosen: that takes three, and nobody's word comes to more than your node.
 */
type Scene = <Seen>(
  cluster: PaxosCluster<Seen>,
  cast: Cast,
  words: readonly [string, string, string],
) => Promise<Arrival<PaxosMessage, Seen>>;

/** Where the answer of Paxos is yes. Each is a reason of its own, and names its text. */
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
    // Whoever has accepted the word would tell of it.
    await cluster.post('hold', 'Prepare', b, you, a);
    await cluster.post('hold', 'Accept', b, a, c, d);
    return cluster.heard('accept', b, () => cluster.propose(b, second));
  },
} as const satisfies { readonly [name: string]: Scene };

/** Where it is no. */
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

/** Where the answer is a word: two have each accepted their own, and their promises make your majority. You want the third. */
export async function highestWord<Seen>(
  cluster: PaxosCluster<Seen>,
  [a, b, c, d]: Cast,
  [first, second, third]: readonly [string, string, string],
): Promise<Proposed> {
  await cluster.post('hold', 'Accept', a, you, b, c, d);
  await cluster.post('hold', 'Accept', b, you, a, c, d);
  await cluster.post('hold', 'Accept', you, a, b, c, d);
  // Whoever has accepted the first word would tell of it.
  await cluster.post('hold', 'Prepare', b, a);
  await cluster.post('hold', 'Prepare', you, c, d);
  await cluster.propose(a, first);
  await cluster.propose(b, second);
  return cluster.proposeYours(third);
}

export const scenes = { ...accepted, ...refused };

/** The phase of Paxos whose rule decides a scene. */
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
