import type { ClusterConfigurationId } from '../common/client/index.js';
import { kthLargest, majority, type NodeId } from '../core/index.js';

/**
 * A Raft cluster configuration. A quorum is a majority of `voters` and, in a joint configuration (C_old,new
 * in section 6), also a majority of `incoming`. The option `quorumSize` replaces the majority, and rules out joint
 * configurations. All quorum calculations are in this file.
 */
export type Configuration = {
  /** The voting members. During a membership change (joint consensus), these are the old voters. */
  readonly voters: readonly NodeId[];
  /** The new voters during a membership change (C_new of a joint configuration), otherwise null. */
  readonly incoming: readonly NodeId[] | null;
  /** Non-voting members, which receive the log but do not count towards a quorum (dissertation 4.2.1). */
  readonly learners: readonly NodeId[];
};

export type ConfigurationEntry = ClusterConfigurationId & { readonly configuration: Configuration };

export function createConfiguration(voters: readonly NodeId[]): Configuration {
  return { voters, incoming: null, learners: [] };
}

export function isVoter({ voters, incoming }: Configuration, node: NodeId): boolean {
  return voters.includes(node) || (incoming?.includes(node) ?? false);
}

/**
 * Returns all voters of a configuration without duplicates, including both the old and the new voters of a
 * joint configuration.
 */
export function getAllVoters({ voters, incoming }: Configuration): readonly NodeId[] {
  if (incoming === null) return voters;
  return [...voters, ...incoming.filter((node) => !voters.includes(node))];
}

/** Returns the servers from which a candidate requests votes. */
export function getOtherVoters(configuration: Configuration, self: NodeId): readonly NodeId[] {
  return getAllVoters(configuration).filter((voter) => voter !== self);
}

/** Returns the servers to which a leader replicates its log: the other voters and the learners. */
export function getReplicationTargets(configuration: Configuration, self: NodeId): readonly NodeId[] {
  return [...getAllVoters(configuration), ...configuration.learners].filter((node) => node !== self);
}

/** The part of a server's state that defines its quorums. */
type Electorate = {
  readonly configuration: Configuration;
  readonly options: { readonly quorumSize: number };
};

/** Returns whether the nodes that satisfy `predicate` form a quorum. */
export function isQuorum(
  { configuration, options }: Electorate,
  predicate: (node: NodeId) => boolean,
): boolean {
  const { voters, incoming } = configuration;
  if (options.quorumSize > 0) return voters.filter(predicate).length >= options.quorumSize;
  return isMajority(voters, predicate) && (incoming === null || isMajority(incoming, predicate));
}

/** Returns the number of voters in a quorum, or null for a joint configuration, which needs two majorities. */
export function getQuorumSize({ configuration, options }: Electorate): number | null {
  return configuration.incoming === null ? options.quorumSize || majority(configuration.voters.length) : null;
}

/** Returns the largest value, such as a match index, that a quorum of nodes has reached. */
export function computeQuorumValue(
  { configuration, options }: Electorate,
  value: (node: NodeId) => number,
): number {
  const { voters, incoming } = configuration;
  if (options.quorumSize > 0) return kthLargest(voters.map(value), options.quorumSize);
  const reached = majorityValue(voters, value);
  return incoming === null ? reached : Math.min(reached, majorityValue(incoming, value));
}

/** Returns whether two lists contain the same nodes, in any order. */
export function areSameNodes(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((node) => b.includes(node));
}

function isMajority(nodes: readonly NodeId[], predicate: (node: NodeId) => boolean): boolean {
  let count = 0;
  for (const node of nodes) if (predicate(node)) count += 1;
  return count >= majority(nodes.length);
}

function majorityValue(nodes: readonly NodeId[], value: (node: NodeId) => number): number {
  return kthLargest(nodes.map(value), majority(nodes.length));
}
