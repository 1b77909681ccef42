import type { NodeId } from '@quorate/shared/core';
import { getProtocolKind } from '../../cluster/cluster.js';
import { findPartitions } from '../../model/faults/network-partitions.js';
import { findNextTimer } from '../../model/layout/node-appearance.js';
import { findFirstDivergence } from '../../model/view-state/digests.js';
import { findAgreementViolation } from '../../screens/cluster/safety/displayed-safety.js';
import { getQuorumConfig, getRunProtocol } from '../../screens/run-protocol.js';
import type { Stores } from '../../stores/index.js';
import type { KnownByzantineNodes, PollSuggestionInput } from './templates/index.js';

/**
 * Collects the live state of the displayed run that classroom polls depend on. It reads signals, so a calling
 * component renders again on changes.
 */
export function getPollContext(stores: Stores<'cluster' | 'viewStore' | 'roster'>): PollSuggestionInput {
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

/**
 * Returns what this tab knows about the Byzantine nodes in the displayed run. It reads signals, so a calling
 * component renders again on changes.
 */
function getByzantineKnowledge(stores: Stores<'cluster' | 'viewStore' | 'roster'>): KnownByzantineNodes {
  const { cluster, viewStore, roster } = stores;
  const { run } = cluster.status.value;
  const byzantineNodes = cluster.byzantineNodes.value;
  const evidence = cluster.evidence.value.filter((each) => each.run === run);
  return {
    revealed: new Set(byzantineNodes.flatMap(({ node, revealed }) => (revealed ? [node] : []))),
    proved: new Set(evidence.flatMap(({ kind, sender }) => (kind === 'signed' ? [sender] : []))),
    unsignedClaims: evidence.flatMap((each) => {
      if (each.kind === 'signed') return [];
      const [first, second] = each.claims;
      return [[each.sender, first.reportedBy, second.reportedBy] as const];
    }),
    hasDiverged:
      findFirstDivergence(viewStore.now.value.stores, roster.nodes.value) !== null ||
      findAgreementViolation(stores) !== null,
  };
}
