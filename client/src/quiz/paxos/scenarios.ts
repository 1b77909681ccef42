import type { PaxosMessage } from '@quorate/shared/consensus/paxos';
import type { NodeId } from '@quorate/shared/core';
import { type CapturedMessage, learnerNodeId } from '../quiz-cluster.js';
import type { CapturedProposal, PaxosQuizCluster } from './paxos-cluster.js';

/** The four nodes other than the learner's. */
export type OtherNodes = readonly [a: NodeId, b: NodeId, c: NodeId, d: NodeId];

/**
 * Drives a fresh cluster until a message of interest reaches the learner's node, and returns that message. No
 * value is ever chosen, because no proposal reaches a quorum of three acceptors.
 */
type Scenario = <Seen>(
  cluster: PaxosQuizCluster<Seen>,
  cast: OtherNodes,
  values: readonly [string, string, string],
) => Promise<CapturedMessage<PaxosMessage, Seen>>;

/**
 * Scenarios in which the learner's node promises or accepts. Each key names the explanation in the UI
 * strings.
 */
export const acceptingScenarios = {
  higherBallot: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, learnerNodeId, b, c, d);
    await cluster.propose(a, first);
    return cluster.capture('prepare', b, () => cluster.propose(b, second));
  },

  reportsAcceptedValue: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, b, c, d);
    await cluster.propose(a, first);
    return cluster.capture('prepare', b, () => cluster.propose(b, second));
  },

  missedPrepare: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, learnerNodeId, b, c, d);
    await cluster.propose(a, first);
    await cluster.control('hold', 'Prepare', b, learnerNodeId);
    await cluster.control('hold', 'Accept', b, a, c, d);
    return cluster.capture('accept', b, () => cluster.propose(b, second));
  },

  otherValue: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, b, c, d);
    await cluster.propose(a, first);
    // Keep the Prepare from the nodes that accepted the first value, because they would report it.
    await cluster.control('hold', 'Prepare', b, learnerNodeId, a);
    await cluster.control('hold', 'Accept', b, a, c, d);
    return cluster.capture('accept', b, () => cluster.propose(b, second));
  },
} as const satisfies { readonly [name: string]: Scenario };

/** Scenarios in which the learner's node rejects the request. */
export const rejectingScenarios = {
  lowerBallot: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Prepare', a, learnerNodeId);
    await cluster.control('hold', 'Accept', a, learnerNodeId, b, c, d);
    await cluster.control('hold', 'Accept', b, learnerNodeId, a, c, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    return cluster.capture('prepare', a, () => cluster.control('deliver', 'Prepare', a, learnerNodeId));
  },

  supersededPromise: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, learnerNodeId, b, c, d);
    await cluster.control('hold', 'Accept', b, learnerNodeId, a, c, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    return cluster.capture('accept', a, () => cluster.control('deliver', 'Accept', a, learnerNodeId));
  },

  newerAccepted: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, learnerNodeId, b, c, d);
    await cluster.control('hold', 'Accept', b, a, c, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    return cluster.capture('accept', a, () => cluster.control('deliver', 'Accept', a, learnerNodeId));
  },

  sameValue: async (cluster, [a, b, c, d], [first, second, third]) => {
    await cluster.control('hold', 'Accept', a, b, c, d);
    await cluster.control('hold', 'Accept', b, learnerNodeId, a, c, d);
    await cluster.control('hold', 'Accept', c, learnerNodeId, a, b, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    await cluster.propose(c, third);
    return cluster.capture('accept', b, () => cluster.control('deliver', 'Accept', b, learnerNodeId));
  },
} as const satisfies { readonly [name: string]: Scenario };

/**
 * The scenario in which the learner is the proposer and must pick the value. Two acceptors report different
 * accepted values in their promises, while the learner's node wants a third value.
 */
export async function highestValue<Seen>(
  cluster: PaxosQuizCluster<Seen>,
  [a, b, c, d]: OtherNodes,
  [first, second, third]: readonly [string, string, string],
): Promise<CapturedProposal> {
  await cluster.control('hold', 'Accept', a, learnerNodeId, b, c, d);
  await cluster.control('hold', 'Accept', b, learnerNodeId, a, c, d);
  await cluster.control('hold', 'Accept', learnerNodeId, a, b, c, d);
  // Keep the Prepare from the node that accepted the first value, because it would report it.
  await cluster.control('hold', 'Prepare', b, a);
  await cluster.control('hold', 'Prepare', learnerNodeId, c, d);
  await cluster.propose(a, first);
  await cluster.propose(b, second);
  return cluster.proposeAtLearnerNode(third);
}

export const paxosScenarios = { ...acceptingScenarios, ...rejectingScenarios };

/** The Paxos rule that determines the answer in each scenario. */
export const paxosRuleByScenario = {
  higherBallot: 'promise',
  reportsAcceptedValue: 'promise',
  lowerBallot: 'promise',
  missedPrepare: 'accept',
  otherValue: 'accept',
  supersededPromise: 'accept',
  newerAccepted: 'accept',
  sameValue: 'accept',
} as const satisfies { readonly [scenario in keyof typeof paxosScenarios]: string };
