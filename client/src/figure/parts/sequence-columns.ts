import { slowMotionTransitMs } from '@quorate/runtime';
import type { Arrow } from './arrow.js';
import type { LocalEvent } from './lanes.js';

/** A message with its cluster times. While it is on its way, `endMs` is the current time. */
export type TimedArrow = Arrow & { readonly sentMs: number; readonly endMs: number };
export type TimedEvent = LocalEvent & { readonly atMs: number };

/** The messages that leave at about the same time. A column without any stands for an idle period. */
export type Column = {
  readonly arrows: readonly PlacedArrow[];
  /** What happened just before these messages left. */
  readonly events: readonly TimedEvent[];
  /** The conflicting messages that one Byzantine node sent in this column, if any. */
  readonly conflicting: readonly PlacedArrow[];
};

/** A message that crosses `span` columns. It crosses several if it is slower than others. */
export type PlacedArrow = TimedArrow & { readonly span: number };

/** Minimum length of an idle period, in cluster ms. */
const minIdleMs = 2 * slowMotionTransitMs;

/**
 * Divides a run into columns, oldest first. A column ends when the first of its messages arrives, so a reply is always to the
 * right of its request. The last column may have only events.
 */
export function arrangeColumns(
  arrows: readonly TimedArrow[],
  events: readonly TimedEvent[],
  byzantineNodes: readonly string[],
): readonly Column[] {
  const createColumn = () => ({ arrows: [] as TimedArrow[], events: [] as TimedEvent[] });
  let current = createColumn();
  const columns = [current];
  const spans = new Map<TimedArrow, number>();
  const startColumn = (): void => {
    current = createColumn();
    columns.push(current);
  };
  const receive = (arrow: TimedArrow): void => {
    if (current.arrows.includes(arrow)) startColumn();
    spans.set(arrow, columns.length - 1 - columns.findLastIndex((each) => each.arrows.includes(arrow)));
  };
  // At one instant, a node receives, changes its state, and then sends.
  const steps = [
    ...arrows
      .filter(({ fate, sentMs, endMs }) => fate === 'delivered' && endMs > sentMs)
      .map((each) => ({ atMs: each.endMs, run: () => receive(each) })),
    ...events.map((each) => ({ atMs: each.atMs, run: () => current.events.push(each) })),
    ...arrows.map((each) => ({ atMs: each.sentMs, run: () => current.arrows.push(each) })),
  ].sort((a, b) => a.atMs - b.atMs);
  for (const [i, { atMs, run }] of steps.entries()) {
    if (atMs - (steps[i - 1]?.atMs ?? atMs) > minIdleMs) startColumn();
    run();
  }
  return columns.map((column) => {
    const placed = column.arrows.map((arrow) => ({ ...arrow, span: spans.get(arrow) ?? 1 }));
    const conflicting = byzantineNodes
      .map((node) => listConflicting(placed, node))
      .find(({ length }) => length > 0);
    return { arrows: placed, events: column.events, conflicting: conflicting ?? [] };
  });
}

/** Returns a node's first messages with the same kind and number of which two receivers get different ones. */
function listConflicting(arrows: readonly PlacedArrow[], node: string): readonly PlacedArrow[] {
  const sent = arrows.filter(({ from }) => from === node);
  const lacks = ({ to }: PlacedArrow, { label }: PlacedArrow): boolean =>
    !sent.some((each) => each.to === to && each.label === label);
  const listVersions = (arrow: PlacedArrow) => sent.filter((each) => getSubject(each) === getSubject(arrow));
  const first = sent.find((a) =>
    listVersions(a).some((b) => a.tone !== b.tone && lacks(a, b) && lacks(b, a)),
  );
  return first === undefined ? [] : listVersions(first);
}

/** Returns the start of a message's label, without its value. */
function getSubject({ label = '' }: TimedArrow): string {
  return label.replace(/[,\n].*/s, '');
}

/** Returns the start of a message's label, without its value and its number. */
export function getKind(arrow: TimedArrow): string {
  return getSubject(arrow)
    .replace(/(?:^| )#?\d\S*/g, '')
    .trim();
}

/** Returns the index of the latest column with conflicting proposals, or else with conflicting votes, or -1. */
export function findEquivocation(columns: readonly Column[]): number {
  const proposed = columns.findLastIndex(({ conflicting }) =>
    conflicting.some(({ tracked }) => (tracked?.info.entries ?? 0) > 0),
  );
  return proposed >= 0 ? proposed : columns.findLastIndex(({ conflicting }) => conflicting.length > 0);
}
