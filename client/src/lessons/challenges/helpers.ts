import type { FaultInput } from '@quorate/shared/faults';
import type { TraceEvent } from '@quorate/shared/trace';
import type { StartOptions } from '../../api/types.js';
import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../cluster/simulated-room/virtual-tab.js';
import { createLinkCutFaults } from '../../model/faults/partition-faults.js';
import type { AttemptDecidingEvent } from './challenge.js';

/* Helpers for setting up challenges and inspecting their simulated rooms. */

/** Starts a protocol with every tab except the host as a voter, and returns the voters. */
export async function startProtocol(
  sim: SimulatedRoom,
  protocol: string,
  options: StartOptions['options'] = {},
): Promise<readonly VirtualTab[]> {
  const voters = sim.tabs.slice(1);
  await sim.waitFor(sim.host.quorate.start({ protocol, voters: voters.map(({ id }) => id), options }));
  return voters;
}

/** Waits until there is a leader, and returns the voters with the leader first. */
export function waitForLeaderAndListVoters(
  sim: SimulatedRoom,
  voters: readonly VirtualTab[],
): readonly [VirtualTab, ...VirtualTab[]] {
  sim.advanceUntil(() => voters.some(isLeader));
  const leader = voters.find(isLeader) ?? sim.host;
  return [leader, ...voters.filter((tab) => tab !== leader)];
}

/**
 * A simulation speed that is slow enough for the setup code to pause the cluster midway through replicating
 * an entry.
 */
const slow = 1 / 20;

/**
 * Submits a message at the leader, and advances time until the leader has appended it but no follower has.
 */
export async function appendAtLeaderOnly(
  sim: SimulatedRoom,
  { quorate }: VirtualTab,
  message: string,
): Promise<void> {
  // Open the client's session first, so that the next log entry is the message itself.
  await sim.waitFor(quorate.broadcast('hello'));
  sim.advance(1_000);
  await sim.waitFor(sim.host.quorate.pace.set(slow));
  const { lastIndex } = quorate.status();
  await fireAndForget(quorate.broadcast(message));
  sim.advanceUntil(() => (quorate.status().lastIndex ?? 0) > (lastIndex ?? 0));
}

/**
 * Starts a call without waiting for it, and ignores its failure. Use it for requests that may never complete.
 */
export function fireAndForget(call: Promise<unknown>): Promise<void> {
  call.catch(() => undefined);
  return Promise.resolve();
}

/** Whether a tab's node has not crashed. */
export function isNodeRunning({ host }: SimulatedRoom, { id }: VirtualTab): boolean {
  return host.quorate.room().tabs.some((tab) => tab.id === id && tab.nodeState !== 'crashed');
}

/**
 * Maps each broadcast, keyed by its origin, sequence number and text, to the nodes that have delivered it.
 */
export function groupDeliveriesByMessage({ host }: SimulatedRoom): ReadonlyMap<string, ReadonlySet<string>> {
  const deliveries = new Map<string, Set<string>>();
  for (const event of host.quorate.trace()) {
    if (event.type !== 'delivery') continue;
    const key = `${event.origin} ${event.originIncarnation} ${event.sequence} ${event.preview}`;
    deliveries.set(key, (deliveries.get(key) ?? new Set()).add(event.node));
  }
  return deliveries;
}

/** Returns the first trace event in which any node delivered this message, or undefined if none has. */
export function findFirstDelivery({ host }: SimulatedRoom, message: string): TraceEvent | undefined {
  return host.quorate.trace().find((event) => event.type === 'delivery' && event.preview === message);
}

/**
 * Returns the last trace event that matches the predicate, together with its node. The UI shows it to explain
 * why a student's attempt succeeded or failed.
 */
export function findLastEvent(
  { host }: SimulatedRoom,
  matches: (event: TraceEvent) => boolean,
): AttemptDecidingEvent | undefined {
  const event = host.quorate.trace().findLast(matches);
  return event === undefined ? undefined : { event, nodes: [event.node] };
}

/** Returns the last event in which a node reported a peer as down. */
export function findLastCrash(sim: SimulatedRoom): AttemptDecidingEvent | undefined {
  return findLastEvent(sim, (event) => event.type === 'peer' && !event.up);
}

/** Returns the last event in which a node delivered a message. */
export function findLastDelivery(sim: SimulatedRoom): AttemptDecidingEvent | undefined {
  return findLastEvent(sim, ({ type }) => type === 'delivery');
}

const leaderRoles: ReadonlySet<string | null> = new Set(['leader', 'leading', 'primary']);

/** Whether a tab's node is in the leader role, according to its own state. */
export function isLeader({ quorate }: VirtualTab): boolean {
  return leaderRoles.has(quorate.status().role);
}

/** Returns the faults that cut every link between the given tabs and all other tabs. */
export function createIsolationFaults({ tabs }: SimulatedRoom, among: readonly VirtualTab[]) {
  const others = tabs.filter((tab) => !among.includes(tab));
  return createLinkCutFaults(
    among.map(({ id }) => id),
    others.map(({ id }) => id),
  );
}

/** Partitions one tab from all others, in both directions. */
export async function isolateNode(sim: SimulatedRoom, tab: VirtualTab | undefined): Promise<void> {
  await addFaults(sim, tab === undefined ? [] : createIsolationFaults(sim, [tab]));
}

/**
 * Injects the faults unless all of them are already active. Otherwise a student who repeats a move would add
 * duplicates until the limit on faults is reached.
 */
export async function addFaults(sim: SimulatedRoom, faults: readonly FaultInput[]): Promise<void> {
  const { room, quorate } = sim.host;
  const active = room.runInView?.faults.map(({ fault }) => fault) ?? [];
  const isActive = (fault: FaultInput): boolean =>
    active.some((other) => Object.entries(fault).every(([key, value]) => Reflect.get(other, key) === value));
  if (faults.every(isActive)) return;
  for (const fault of faults) await sim.waitFor(quorate.faults.add(fault));
}
