import type { FaultInput } from '@quorate/shared/faults';
import type { TraceEvent } from '@quorate/shared/trace';
import type { StartOptions } from '../api/types.js';
import type { VirtualClass } from '../solo/virtual-class.js';
import type { VirtualTab } from '../solo/virtual-tab.js';
import { cutsBetween } from '../story/index.js';
import type { Turn } from './exercise.js';

/* What exercises do in their class, and ask it. */

/** All but the host's, which only looks on, take part. Answers with them. */
export async function start(
  lesson: VirtualClass,
  protocol: string,
  options: StartOptions['options'] = {},
): Promise<readonly VirtualTab[]> {
  const voters = lesson.tabs.slice(1);
  await lesson.answer(lesson.host.quorate.start({ protocol, voters: voters.map(({ id }) => id), options }));
  return voters;
}

/** Once somebody leads: all of them, that one first. */
export function leaderFirst(
  lesson: VirtualClass,
  voters: readonly VirtualTab[],
): readonly [VirtualTab, ...VirtualTab[]] {
  lesson.until(() => voters.some(leads));
  const leader = voters.find(leads) ?? lesson.host;
  return [leader, ...voters.filter((tab) => tab !== leader)];
}

/** Slow enough for copies to be on their way while somebody thinks. */
const slow = 1 / 20;

/** Whoever leads has written a word, and nobody else has it yet. */
export async function write(lesson: VirtualClass, { quorate }: VirtualTab, word: string): Promise<void> {
  // Who has not said anything has no session yet, whose entry would come first.
  await lesson.answer(quorate.broadcast('hello'));
  lesson.advance(1_000);
  await lesson.answer(lesson.host.quorate.pace.set(slow));
  const { lastIndex } = quorate.status();
  await begun(quorate.broadcast(word));
  lesson.until(() => (quorate.status().lastIndex ?? 0) > (lastIndex ?? 0));
}

/** A word that may wait for ever: nobody is told how it ends but by what happens. */
export function begun(call: Promise<unknown>): Promise<void> {
  call.catch(() => undefined);
  return Promise.resolve();
}

/** Whether a tab's node runs. */
export function isUp({ host }: VirtualClass, { id }: VirtualTab): boolean {
  return host.quorate.room().tabs.some((tab) => tab.id === id && tab.lab !== 'crashed');
}

/** What each tab has heard of what people said, by who said it and when: text to ids of those who have it. */
export function heardBy({ host }: VirtualClass): ReadonlyMap<string, ReadonlySet<string>> {
  const heard = new Map<string, Set<string>>();
  for (const event of host.quorate.trace()) {
    if (event.type !== 'delivery') continue;
    const key = `${event.origin} ${event.incarnation} ${event.sequence} ${event.preview}`;
    heard.set(key, (heard.get(key) ?? new Set()).add(event.node));
  }
  return heard;
}

/** That a word is decided: what was told of it first. Undefined where it is not, as far as anybody knows. */
export function decisionOf({ host }: VirtualClass, word: string): TraceEvent | undefined {
  return host.quorate.trace().find((event) => event.type === 'delivery' && event.preview === word);
}

/** The last event of which this holds, as what has decided a try. */
export function lastTurn({ host }: VirtualClass, is: (event: TraceEvent) => boolean): Turn | undefined {
  const event = host.quorate.trace().findLast(is);
  return event === undefined ? undefined : { event, nodes: [event.node] };
}

/** When a node was last heard to be down. */
export function lastCrash(lesson: VirtualClass): Turn | undefined {
  return lastTurn(lesson, (event) => event.type === 'peer' && !event.up);
}

/** When a node last delivered a word. */
export function lastDelivery(lesson: VirtualClass): Turn | undefined {
  return lastTurn(lesson, ({ type }) => type === 'delivery');
}

const leading: ReadonlySet<string | null> = new Set(['leader', 'leading', 'primary']);

/** Whether a tab's node believes that it leads. */
export function leads({ quorate }: VirtualTab): boolean {
  return leading.has(quorate.status().role);
}

/** Cuts that leave these tabs to each other: nobody else hears them, and they hear nobody else. */
export function apart({ tabs }: VirtualClass, among: readonly VirtualTab[]) {
  const others = tabs.filter((tab) => !among.includes(tab));
  return cutsBetween(
    among.map(({ id }) => id),
    others.map(({ id }) => id),
  );
}

/** Nobody hears this tab any more, and it hears nobody. */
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
