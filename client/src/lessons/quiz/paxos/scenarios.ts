import type { NodeId } from '@quorate/shared/core';
import type { PaxosMessage } from '@quorate/shared/protocols/paxos';
import { type CapturedMessage, studentNodeId } from '../quiz-cluster.js';
import type { CapturedProposal, PaxosQuizCluster } from './paxos-cluster.js';

/** The ids of the four nodes other than the one that the student plays. */
export type PaxosQuizPeerIds = readonly [a: NodeId, b: NodeId, c: NodeId, d: NodeId];

/**
 * A script that sets up one quiz question. It drives a new cluster until the question's message reaches the
 * student's node, and returns that message. No proposal reaches a quorum, so no value is chosen.
 */
type Scenario = <Seen>(
  cluster: PaxosQuizCluster<Seen>,
  cast: PaxosQuizPeerIds,
  values: readonly [string, string, string],
) => Promise<CapturedMessage<PaxosMessage, Seen>>;

/**
 * Quiz scenarios in which the correct answer is to promise or accept. The UI looks up each answer's
 * explanation by the scenario's key.
 */
export const paxosAcceptScenarios = {
  higherBallot: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, studentNodeId, b, c, d);
    await cluster.propose(a, first);
    return cluster.capture('prepare', b, () => cluster.propose(b, second));
  },

  reportsAcceptedValue: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, b, c, d);
    await cluster.propose(a, first);
    return cluster.capture('prepare', b, () => cluster.propose(b, second));
  },

  missedPrepare: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, studentNodeId, b, c, d);
    await cluster.propose(a, first);
    await cluster.control('hold', 'Prepare', b, studentNodeId);
    await cluster.control('hold', 'Accept', b, a, c, d);
    return cluster.capture('accept', b, () => cluster.propose(b, second));
  },

  otherValue: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, b, c, d);
    await cluster.propose(a, first);
    // Keep the Prepare from the nodes that accepted the first value, because they would report it.
    await cluster.control('hold', 'Prepare', b, studentNodeId, a);
    await cluster.control('hold', 'Accept', b, a, c, d);
    return cluster.capture('accept', b, () => cluster.propose(b, second));
  },
} as const satisfies { readonly [name: string]: Scenario };

/** Quiz scenarios in which the correct answer is to reject the request. */
export const paxosRejectScenarios = {
  lowerBallot: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Prepare', a, studentNodeId);
    await cluster.control('hold', 'Accept', a, studentNodeId, b, c, d);
    await cluster.control('hold', 'Accept', b, studentNodeId, a, c, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    return cluster.capture('prepare', a, () => cluster.control('deliver', 'Prepare', a, studentNodeId));
  },

  supersededPromise: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, studentNodeId, b, c, d);
    await cluster.control('hold', 'Accept', b, studentNodeId, a, c, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    return cluster.capture('accept', a, () => cluster.control('deliver', 'Accept', a, studentNodeId));
  },

  newerAccepted: async (cluster, [a, b, c, d], [first, second]) => {
    await cluster.control('hold', 'Accept', a, studentNodeId, b, c, d);
    await cluster.control('hold', 'Accept', b, a, c, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    return cluster.capture('accept', a, () => cluster.control('deliver', 'Accept', a, studentNodeId));
  },

  sameValue: async (cluster, [a, b, c, d], [first, second, third]) => {
    await cluster.control('hold', 'Accept', a, b, c, d);
    await cluster.control('hold', 'Accept', b, studentNodeId, a, c, d);
    await cluster.control('hold', 'Accept', c, studentNodeId, a, b, d);
    await cluster.propose(a, first);
    await cluster.propose(b, second);
    await cluster.propose(c, third);
    return cluster.capture('accept', b, () => cluster.control('deliver', 'Accept', b, studentNodeId));
  },
} as const satisfies { readonly [name: string]: Scenario };

/**
 * Runs the quiz scenario in which the student plays the proposer and must pick the value. Two acceptors
 * report different accepted values in their promises, while the proposer's own value is a third one.
 */
export async function runProposerValueScenario<Seen>(
  cluster: PaxosQuizCluster<Seen>,
  [a, b, c, d]: PaxosQuizPeerIds,
  [first, second, third]: readonly [string, string, string],
): Promise<CapturedProposal> {
  await cluster.control('hold', 'Accept', a, studentNodeId, b, c, d);
  await cluster.control('hold', 'Accept', b, studentNodeId, a, c, d);
  await cluster.control('hold', 'Accept', studentNodeId, a, b, c, d);
  // Keep the Prepare from the node that accepted the first value, because it would report it.
  await cluster.control('hold', 'Prepare', b, a);
  await cluster.control('hold', 'Prepare', studentNodeId, c, d);
  await cluster.propose(a, first);
  await cluster.propose(b, second);
  return cluster.proposeAtLearnerNode(third);
}

export const paxosScenarios = { ...paxosAcceptScenarios, ...paxosRejectScenarios };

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
