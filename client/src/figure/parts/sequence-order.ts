import { slowMotionTransitMs } from '@quorate/runtime';
import type { Arrow } from './arrow.js';
import type { LocalEvent } from './lanes.js';
import { markDepartures, type Row } from './sequence.js';

/** A message with its cluster times. While it is on its way, `endMs` is the current time. */
export type TimedArrow = Arrow & { readonly sentMs: number; readonly endMs: number };
export type TimedEvent = LocalEvent & { readonly atMs: number };

/** Equal things that happened at about the same time, and so share a row. */
type Group = {
  readonly key: `${'sent' | 'arrived' | 'event'} ${string}`;
  readonly atMs: number;
  readonly arrows: TimedArrow[];
  readonly events: TimedEvent[];
  /** The messages that were sent in this row, and that arrive in a later one. */
  readonly departed: TimedArrow[];
  /** The nodes that send, receive or do something in this row. */
  readonly nodes: Set<string>;
};

/** Smaller differences in time do not count as overtaking. */
const jitterMs = slowMotionTransitMs / 4;

/** Returns the rows of a sequence diagram for any run. A message slants if it is slow or has been overtaken. */
export function arrangeRows(arrows: readonly TimedArrow[], events: readonly TimedEvent[]): readonly Row[] {
  const groups: Group[] = [];
  const sentIn = new Map<TimedArrow, Group>();

  /** Returns a recent group that does not precede anything that the node has done, or else a new one. */
  const join = (
    key: Group['key'],
    node: string,
    atMs: number,
    conflicts: (group: Group) => boolean,
  ): Group => {
    const earliest = Math.max(
      0,
      groups.findLastIndex(({ nodes }) => nodes.has(node)),
    );
    const found = groups
      .slice(earliest)
      .findLast((each) => each.key === key && atMs - each.atMs < slowMotionTransitMs && !conflicts(each));
    const group = found ?? { key, atMs, arrows: [], events: [], departed: [], nodes: new Set() };
    if (found === undefined) groups.push(group);
    group.nodes.add(node);
    return group;
  };
  const send = (arrow: TimedArrow): void => {
    const { from, label, sentMs } = arrow;
    // A forwarded copy is drawn below the copy that caused it.
    const precedes = (other: TimedArrow) =>
      isSameLink(other, arrow) || (other.to === from && other.endMs <= sentMs);
    const group = join(`sent ${label}`, from, sentMs, (each) => each.arrows.some(precedes));
    group.arrows.push(arrow);
    sentIn.set(arrow, group);
  };
  const receive = (arrow: TimedArrow): void => {
    const { to, label, endMs, fate } = arrow;
    const origin = sentIn.get(arrow);
    if (origin === undefined || fate === 'lost') return;
    if (isDelayed(arrow, groups.slice(groups.indexOf(origin) + 1))) {
      origin.departed.push(...origin.arrows.splice(origin.arrows.indexOf(arrow), 1));
      const isAbove = (each: Group) => groups.indexOf(each) < groups.indexOf(origin);
      join(`arrived ${label}`, to, endMs, isAbove).arrows.push(arrow);
    } else origin.nodes.add(to);
  };
  const happen = (event: TimedEvent): void => {
    const { at, text, atMs } = event;
    join(`event ${text}`, at, atMs, (each) => each.nodes.has(at)).events.push(event);
  };

  // At one instant, a node receives, changes its state, and then sends.
  const steps = [
    ...arrows
      .filter(({ sentMs, endMs }) => endMs > sentMs)
      .map((each) => ({ atMs: each.endMs, run: () => receive(each) })),
    ...events.map((each) => ({ atMs: each.atMs, run: () => happen(each) })),
    ...arrows.map((each) => ({ atMs: each.sentMs, run: () => send(each) })),
  ];
  for (const { run } of steps.sort((a, b) => a.atMs - b.atMs)) run();
  return groups.map((group) => [
    ...labelOnce(group.arrows),
    ...group.events,
    ...markDepartures(group.departed),
  ]);
}

function isSameLink(a: Arrow, b: Arrow): boolean {
  return a.from === b.from && a.to === b.to;
}

/**
 * Returns whether a message must arrive below the rows that follow its departure: it is slow, another has overtaken
 * or crossed it, or its receiver has had an event. Slanting it past other concurrent messages would only add clutter.
 */
function isDelayed({ from, to, sentMs, endMs }: TimedArrow, later: readonly Group[]): boolean {
  if (endMs - sentMs > 2 * slowMotionTransitMs) return later.length > 0;
  const isEarlier = (ms: number): boolean => ms < endMs - jitterMs;
  const overtakes = (other: TimedArrow) =>
    other.to === to && other.fate === 'delivered' && isEarlier(other.endMs);
  const crosses = (other: TimedArrow) => other.from === to && other.to === from && isEarlier(other.sentMs);
  return later.some(
    ({ key, arrows, events }) =>
      arrows.some(overtakes) ||
      (key.startsWith('sent ') && arrows.some(crosses)) ||
      events.some(({ at, atMs }) => at === to && isEarlier(atMs)),
  );
}

/** Removes the labels of a broadcast's lost copies, unless all are lost. They would only repeat the others'. */
function labelOnce(arrows: readonly Arrow[]): readonly Arrow[] {
  if (arrows.every(({ fate }) => fate === 'lost')) return arrows;
  return arrows.map((arrow) => (arrow.fate === 'lost' ? { ...arrow, label: undefined } : arrow));
}
