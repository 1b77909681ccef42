import type { FaultInput } from '@quorate/shared/faults';
import type { TraceEvent } from '@quorate/shared/trace';
import type { StartOptions } from '../api/types.js';
import type { VirtualClass } from '../solo/virtual-class.js';
import type { VirtualTab } from '../solo/virtual-tab.js';
import { cutsBetween } from '../story/index.js';
import type { Turn } from './exercise.js';

/* Helpers for setting up challenges and inspecting their simulated rooms. */

/** Starts a protocol with every tab except the host as a voter, and returns the voters. */
export async function start(
  lesson: VirtualClass,
  protocol: string,
  options: StartOptions['options'] = {},
): Promise<readonly VirtualTab[]> {
  const voters = lesson.tabs.slice(1);
  await lesson.answer(lesson.host.quorate.start({ protocol, voters: voters.map(({ id }) => id), options }));
  return voters;
}

/** Waits until there is a leader, and returns the voters with the leader first. */
export function leaderFirst(
  lesson: VirtualClass,
  voters: readonly VirtualTab[],
): readonly [VirtualTab, ...VirtualTab[]] {
  lesson.until(() => voters.some(leads));
  const leader = voters.find(leads) ?? lesson.host;
  return [leader, ...voters.filter((tab) => tab !== leader)];
}

/** A speed slow enough to pause while an entry is still being replicated. */
const slow = 1 / 20;

/**
 * Submits a message at the leader, and advances time until the leader has appended it but no follower has.
 */
export async function write(lesson: VirtualClass, { quorate }: VirtualTab, word: string): Promise<void> {
  // Open the client's session first, so that the next log entry is the message itself.
  await lesson.answer(quorate.broadcast('hello'));
  lesson.advance(1_000);
  await lesson.answer(lesson.host.quorate.pace.set(slow));
  const { lastIndex } = quorate.status();
  await begun(quorate.broadcast(word));
  lesson.until(() => (quorate.status().lastIndex ?? 0) > (lastIndex ?? 0));
}

/**
 * Starts a call without waiting for it, and ignores its failure. Use it for requests that may never complete.
 */
export function begun(call: Promise<unknown>): Promise<void> {
  call.catch(() => undefined);
  return Promise.resolve();
}

/** Whether a tab's node has not crashed. */
export function isUp({ host }: VirtualClass, { id }: VirtualTab): boolean {
  return host.quorate.room().tabs.some((tab) => tab.id === id && tab.lab !== 'crashed');
}

/**
 * Maps each broadcast, keyed by its origin, sequence number and text, to the nodes that have delivered it.
 */
export function heardBy({ host }: VirtualClass): ReadonlyMap<string, ReadonlySet<string>> {
  const heard = new Map<string, Set<string>>();
  for (const event of host.quorate.trace()) {
    if (event.type !== 'delivery') continue;
    const key = `${event.origin} ${event.incarnation} ${event.sequence} ${event.preview}`;
    heard.set(key, (heard.get(key) ?? new Set()).add(event.node));
  }
  return heard;
}

/** Returns the first trace event in which any node delivered this message, or undefined if none has. */
export function decisionOf({ host }: VirtualClass, word: string): TraceEvent | undefined {
  return host.quorate.trace().find((event) => event.type === 'delivery' && event.preview === word);
}

/** Returns the last trace event that matches the predicate, as the decisive event of an attempt. */
export function lastTurn({ host }: VirtualClass, is: (event: TraceEvent) => boolean): Turn | undefined {
  const event = host.quorate.trace().findLast(is);
  return event === undefined ? undefined : { event, nodes: [event.node] };
}

/** Returns the last event in which a node reported a peer as down. */
export function lastCrash(lesson: VirtualClass): Turn | undefined {
  return lastTurn(lesson, (event) => event.type === 'peer' && !event.up);
}

/** Returns the last event in which a node delivered a message. */
export function lastDelivery(lesson: VirtualClass): Turn | undefined {
  return lastTurn(lesson, ({ type }) => type === 'delivery');
}

const leading: ReadonlySet<string | null> = new Set(['leader', 'leading', 'primary']);

/** Whether a tab's node is in the leader role, according to its own state. */
export function leads({ quorate }: VirtualTab): boolean {
  return leading.has(quorate.status().role);
}

/** Returns the cut faults that partition the given tabs from all other tabs. */
export function apart({ tabs }: VirtualClass, among: readonly VirtualTab[]) {
  const others = tabs.filter((tab) => !among.includes(tab));
  return cutsBetween(
    among.map(({ id }) => id),
    others.map(({ id }) => id),
  );
}

/** Partitions one tab from all others, in both directions. */
export async function cutOff(lesson: VirtualClass, tab: VirtualTab | undefined): Promise<void> {
  await addFaults(lesson, tab === undefined ? [] : apart(lesson, [tab]));
}

/** Adds the faults unless all of them are already active, so that repeating a move cannot reach the room's limit on faults. */
export async function addFaults(lesson: VirtualClass, faults: readonly FaultInput[]): Promise<void> {
  const { room, quorate } = lesson.host;
  const active = room.runInView?.faults.map(({ fault }) => fault) ?? [];
  const isActive = (fault: FaultInput): boolean =>
    active.some((other) => Object.entries(fault).every(([key, value]) => Reflect.get(other, key) === value));
  if (faults.every(isActive)) return;
  for (const fault of faults) await lesson.answer(quorate.faults.add(fault));
}
