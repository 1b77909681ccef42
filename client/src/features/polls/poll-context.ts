import type { NodeId } from '@quorate/shared/core';
import { getProtocolKind } from '../../cluster/cluster.js';
import { findPartitions } from '../../model/faults/network-partitions.js';
import { findNextTimer } from '../../model/layout/node-appearance.js';
import { getQuorumConfig } from '../../screens/quorum.js';
import { getRunProtocol } from '../../screens/run-protocol.js';
import type { Stores } from '../../stores/index.js';
import { getByzantineKnowledge } from './byzantine-knowledge.js';
import type { PollSuggestionInput } from './templates/index.js';

/**
 * Collects the live state of the displayed run that classroom polls depend on. It reads signals, so a calling
 * component renders again on changes.
 */
export function getPollContext(
  stores: Stores<'cluster' | 'viewStore' | 'roster' | 'commands'>,
): PollSuggestionInput {
  const { cluster, viewStore, roster } = stores;
  const view = viewStore.now.value;
  const nowMs = viewStore.displayedClusterMs();
  const electionTimeouts = new Map<NodeId, number>();
  for (const [id, node] of view.nodes) {
    const timer = findNextTimer(node, getRunProtocol(cluster).diagram.arcTimer);
    // Only in log-based protocols do the timers predict the next leader.
    if (timer !== null && getProtocolKind(cluster) === 'log')
      electionTimeouts.set(id, Math.max(0, timer.dueMs - nowMs));
  }
  const { narration } = view;
  // In a broadcast protocol, only a payload for a node that lacks the latest broadcast can change the outcome.
  const deliveredBy = [...narration.broadcasts.values()].at(-1)?.deliveredBy;
  const flights = [...view.flights.values()].filter(
    ({ info, to }) => getProtocolKind(cluster) !== 'broadcast' || (info.entries > 0 && !deliveredBy?.has(to)),
  );
  const sendersInFlight = new Set(flights.map(({ from }) => from));
  const quorum = getQuorumConfig(stores);
  const topology = {
    nodes: roster.nodes.value,
    clients: [],
    isUp: (node: NodeId) => narration.members.get(node)?.isUp === true,
    faults: viewStore.faults.value.map(({ fault }) => fault),
  };
  const slow = new Set(
    topology.faults.flatMap((fault) => (fault.kind === 'clock' && fault.rate < 1 ? fault.node : [])),
  );
  const partitions = findPartitions(topology, quorum);
  const isStuck = partitions.length > 0 && partitions.every(({ hasQuorum }) => !hasQuorum);
  const protocol = getRunProtocol(cluster);
  return {
    narration,
    protocol,
    quorum,
    electionTimeouts,
    sendersInFlight,
    slow,
    isStuck,
    byzantine: getByzantineKnowledge(stores),
  };
}
