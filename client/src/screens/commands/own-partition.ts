import { findPartitions, type NetworkPartition } from '../../model/faults/network-partitions.js';
import type { Stores } from '../../stores/index.js';
import { getQuorumConfig } from '../run-protocol.js';

/** Returns the side of a network partition that this tab is on, or undefined if it is on none. */
export function findOwnPartition(
  stores: Stores<'cluster' | 'viewStore' | 'roster'>,
): NetworkPartition | undefined {
  const { cluster, viewStore, roster } = stores;
  const { voters } = cluster.status.value;
  const faults = viewStore.faults.value.map(({ fault }) => fault);
  const topology = {
    nodes: voters,
    clients: roster.clients,
    isUp: (id: string) => roster.isUp(id),
    faults,
  };
  const self = roster.self?.id ?? '';
  return findPartitions(topology, getQuorumConfig(stores)).find(
    ({ clients, nodes }) => clients.includes(self) || nodes.includes(self),
  );
}
