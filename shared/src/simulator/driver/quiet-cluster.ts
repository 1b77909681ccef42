import { assert, clientInstanceName, type NodeId, type ProtocolName } from '../../core/index.js';
import { protocols } from '../../registry.js';
import type { MessageId, TraceEvent } from '../../trace/index.js';
import { SimulatedScenarioDriver } from './virtual-driver.js';

/** Time allowed for all links to come up, and for an election, in ms. */
const [connectMs, electionMs] = [1_000, 200_000];

/**
 * Opens a cluster for cost measurements, with 1 ms messages, instant writes and rare heartbeats. Returns its
 * nodes with the leader first.
 */
export async function openCostMeasurementCluster(
  protocol: ProtocolName,
  nodes: number,
  seed: number,
): Promise<{ readonly driver: SimulatedScenarioDriver; readonly ids: readonly NodeId[] }> {
  const { kind, cost } = protocols[protocol];
  assert(cost !== undefined, 'a measured protocol has a cost model');
  const driver = new SimulatedScenarioDriver();
  const ids = await driver.open({ nodes, protocol, seed, options: cost.quietOptions });
  for (const node of ids) await driver.act({ type: 'slowDisk', node, writeMs: 0 });
  await driver.run(connectMs, () => false);
  // A single-decision protocol has no leader before a value is proposed.
  if (kind === 'decision') return { driver, ids };
  const leads = (node: NodeId): boolean => driver.inspect(node).observation?.leader === node;
  await driver.run(electionMs, () => ids.some(leads));
  const leader = ids.find(leads);
  assert(leader !== undefined, 'a cluster without faults has a leader');
  return { driver, ids: [leader, ...ids.filter((id) => id !== leader)] };
}

/**
 * Returns what happened since the last call: the messages sent between nodes, the ids of the messages
 * delivered to clients, and the number of disk writes.
 */
export function takeMessageAndWriteCounts(driver: SimulatedScenarioDriver): {
  readonly sent: readonly Extract<TraceEvent, { type: 'sent' }>[];
  readonly answers: ReadonlySet<MessageId>;
  readonly writes: number;
} {
  const events = driver.takeEvents().map(({ event }) => event);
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
