import { assert, clientInstanceName, type NodeId } from '@quorate/protocols/core';
import type { ProtocolName } from '@quorate/protocols/manifest';
import type { MessageId, TraceEvent } from '@quorate/runtime/trace';
import { simulatedProtocols } from '../simulated.js';
import { ScriptedCluster } from './scripted-cluster.js';

/** Time allowed for all links to come up, and for an election, in ms. */
const [connectMs, electionMs] = [1_000, 200_000];

/**
 * Opens a cluster for cost measurements, with 1 ms messages, instant writes and rare heartbeats. Returns its
 * nodes with the leader first.
 */
export function openCostMeasurementCluster(
  protocol: ProtocolName,
  nodes: number,
  seed: number,
  extraOptions: object = {},
): { readonly cluster: ScriptedCluster; readonly ids: readonly NodeId[] } {
  const { kind, cost } = simulatedProtocols[protocol];
  assert(cost !== undefined, 'a measured protocol has a cost model');
  const options = { ...cost.quietOptions, ...extraOptions };
  const cluster = new ScriptedCluster(simulatedProtocols[protocol], { nodes, seed, options });
  const { ids } = cluster;
  for (const node of ids) cluster.setWriteDuration(node, 0);
  cluster.run(connectMs);
  // A single-decision protocol has no leader before a value is proposed.
  if (kind === 'decision') return { cluster, ids };
  const leads = (node: NodeId): boolean => cluster.inspect(node).observation?.leader === node;
  cluster.run(electionMs, () => ids.some(leads));
  const leader = ids.find(leads);
  assert(leader !== undefined, 'a cluster without faults has a leader');
  return { cluster, ids: [leader, ...ids.filter((id) => id !== leader)] };
}

/**
 * Returns what happened since the last call: the messages sent between nodes, the ids of the messages
 * delivered to clients, and the number of disk writes.
 */
export function takeMessageAndWriteCounts(cluster: ScriptedCluster): {
  readonly sent: readonly Extract<TraceEvent, { type: 'sent' }>[];
  readonly answers: ReadonlySet<MessageId>;
  readonly writes: number;
} {
  const events = cluster.takeEvents();
  return {
    sent: events.flatMap((event) => (event.type === 'sent' && event.to !== event.node ? [event] : [])),
    answers: new Set(
      events.flatMap((event) =>
        event.type === 'delivered' && event.instance === clientInstanceName ? [event.message] : [],
      ),
    ),
    writes: events.filter(({ type }) => type === 'persisted').length,
  };
}
