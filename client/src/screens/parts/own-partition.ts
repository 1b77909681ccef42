import { isTabRunning } from '../../model/membership/waiting.js';
import { findPartitions, type NetworkPartition } from '../../model/narration/index.js';
import { getQuorumConfig } from '../quorum.js';
import type { Screen } from '../screen.js';

/** Returns the side of a network partition that this tab is on, or undefined if it is on none. */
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
