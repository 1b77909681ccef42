import { findPartitions, type NetworkPartition } from '../../narration/index.js';
import { isTabRunning } from '../model/waiting.js';
import { getQuorumConfig } from '../quorum.js';
import type { Screen } from '../screen.js';

/**
 * Returns the network partition that this tab belongs to as a voter or client, or undefined if it belongs to
 * none.
 */
export function findOwnPartition(screen: Screen): NetworkPartition | undefined {
  const { voters } = screen.app.status.value;
  const isUp = (id: string): boolean => screen.tabs.some((tab) => tab.id === id && isTabRunning(tab));
  const faults = screen.faults.value.map(({ fault }) => fault);
  const topology = { nodes: voters, clients: screen.clients, isUp, faults };
  const self = screen.self?.id ?? '';
  return findPartitions(topology, getQuorumConfig(screen)).find(
    ({ clients, nodes }) => clients.includes(self) || nodes.includes(self),
  );
}
