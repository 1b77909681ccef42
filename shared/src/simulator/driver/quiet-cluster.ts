import { assert, clientInstanceName, type NodeId } from '../../core/index.js';
import type { Json } from '../../store/index.js';
import type { MessageId, TraceEvent } from '../../trace/index.js';
import { SimulatedScenarioDriver } from './virtual-driver.js';

/** The slowest timers that each protocol allows, so that few heartbeats are counted. */
const quietElections = { heartbeatMs: 10_000, electionTimeoutMinMs: 30_000, electionTimeoutMaxMs: 60_000 };
const quietOptions: { readonly [protocol: string]: Json } = {
  raft: quietElections,
  'multi-paxos': quietElections,
  zab: { tickMs: 250 },
  pbft: { statusMs: 5_000, viewTimeoutMs: 60_000, viewTimeoutMaxMs: 60_000 },
};
/** Time allowed for all links to come up, and for an election, in ms. */
const [connectMs, electionMs] = [1_000, 200_000];

/**
 * Opens a cluster for cost measurements, with 1 ms messages, instant writes and rare heartbeats. Returns its
 * nodes with the leader first.
 */
export async function openCostMeasurementCluster(
  protocol: string,
  nodes: number,
  seed: number,
): Promise<{ readonly driver: SimulatedScenarioDriver; readonly ids: readonly NodeId[] }> {
  const driver = new SimulatedScenarioDriver();
  const ids = await driver.open({ nodes, protocol, seed, options: quietOptions[protocol] ?? {} });
  for (const node of ids) await driver.act({ type: 'slowDisk', node, writeMs: 0 });
  await driver.run(connectMs, () => false);
  // Single-decree Paxos has no leader before a value is proposed.
  if (protocol === 'paxos') return { driver, ids };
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
