import type { NodeId } from '@quorate/shared/core';
import { affectsLink, type Fault } from '@quorate/shared/faults';
import { findConnectedComponents } from '../../../api/connected-components.js';
import type { QuorumConfig } from '../membership/voters.js';

/** A group of nodes that can reach each other, directly or indirectly, but no node outside the group. */
export type NetworkPartition = {
  readonly nodes: readonly NodeId[];
  /** Non-voting tabs whose commands reach only this partition. */
  readonly clients: readonly NodeId[];
  /** `up` counts the running voters in this partition, and `hasQuorum` is true if they form a quorum. */
  readonly up: number;
  readonly hasQuorum: boolean;
};

export type NetworkTopology = {
  readonly nodes: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly isUp: (node: NodeId) => boolean;
  readonly faults: readonly Fault[];
};

/**
 * Returns the partitions that the cut links create, or an empty list if the nodes are all still connected. A
 * link that works in one direction counts as a connection. Crashed nodes are included.
 */
export function findPartitions(
  { nodes, clients, isUp, faults }: NetworkTopology,
  { voters, needed }: QuorumConfig,
): readonly NetworkPartition[] {
  const cuts = faults.filter(({ kind }) => kind === 'cut');
  if (cuts.length === 0) return [];
  const reaches = (from: NodeId, to: NodeId): boolean => !cuts.some((cut) => affectsLink(cut, from, to));
  const sorted = findConnectedComponents(nodes, reaches);
  if (sorted.length < 2) return [];
  const sideOf = (client: NodeId): readonly NodeId[] | null => {
    const reached = sorted.filter((group) => group.some((node) => reaches(client, node)));
    return reached.length === 1 ? (reached[0] ?? null) : null;
  };
  const sides = new Map(clients.map((client) => [client, sideOf(client)]));
  return sorted.map((group) => {
    const up = group.filter((node) => voters.includes(node) && isUp(node)).length;
    const own = clients.filter((client) => sides.get(client) === group);
    return { nodes: group, clients: own, up, hasQuorum: up >= needed };
  });
}
