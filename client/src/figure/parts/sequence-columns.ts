import { slowMotionTransitMs } from '@quorate/runtime';
import type { Arrow } from './arrow.js';
import type { LocalEvent } from './lanes.js';

/**
 * A message's place in its protocol's paper. It belongs to a `phase`, passes between a `client` and a server, or is an
 * `extra` of this implementation.
 */
export type Standing = 'phase' | 'client' | 'extra';

/** A message with its cluster times. While it is on its way, `endMs` is the current time. */
export type TimedArrow = Arrow & {
  readonly sentMs: number;
  readonly endMs: number;
  /** The same moments on the tab's clock, which goes on during a pause. */
  readonly sentLocalMs?: number | undefined;
  readonly endLocalMs?: number | undefined;
  /** The name of its kind, such as "PREPARE". */
  readonly heading: string;
  /** Undefined if the protocol has no phases, as a broadcast has not. */
  readonly standing?: Standing | undefined;
};

export type TimedEvent = LocalEvent & { readonly atMs: number; readonly localMs?: number | undefined };

/** A message with the index of the column at whose end it arrives. That is a later one if others have overtaken it. */
export type PlacedArrow = TimedArrow & { readonly lastColumn: number };

/** One step of a run: messages of one kind, of which there may be none. */
export type Column = {
  /** Identifies the column while older ones are forgotten. */
  readonly key: string;
  readonly index: number;
  /** The number of idle periods before it. */
  readonly round: number;
  readonly arrows: readonly PlacedArrow[];
  /** What happened just before these messages left. */
  readonly events: readonly TimedEvent[];
  /** The conflicting messages that one Byzantine node sent in this column, if any. */
  readonly conflicting: readonly PlacedArrow[];
};

/** Minimum length of an idle period, in cluster ms. */
const minIdleMs = 2 * slowMotionTransitMs;
/** Times that differ by less count as simultaneous, in cluster ms. It covers the jitter of a local network. */
const jitterMs = slowMotionTransitMs / 5;
/** What happens within this many ms of the tab's clock during a pause is one step, such as a delivery and its reply. */
const pausedStepMs = 20;

/**
 * Cluster time does not advance while a paused run is stepped through. This moves each such step one message delay after
 * the one before it, as if the cluster had been running.
 */
function spreadPausedSteps(
  arrows: readonly TimedArrow[],
  events: readonly TimedEvent[],
): { readonly arrows: readonly TimedArrow[]; readonly events: readonly TimedEvent[] } {
  const moments = [
    ...arrows.map(({ sentMs, sentLocalMs }) => ({ atMs: sentMs, localMs: sentLocalMs })),
    ...arrows.map(({ endMs, endLocalMs }) => ({ atMs: endMs, localMs: endLocalMs })),
    ...events,
  ]
    .flatMap(({ atMs, localMs }) => (localMs === undefined ? [] : { atMs, localMs }))
    .sort((a, b) => a.atMs - b.atMs || a.localMs - b.localMs);
  const steps: typeof moments = [];
  let [start] = moments;
  for (const moment of moments) {
    if (moment.atMs === start?.atMs) {
      if (moment.localMs - start.localMs <= pausedStepMs) continue;
      steps.push(moment);
    }
    start = moment;
  }
  const spread = (atMs: number, localMs = Number.POSITIVE_INFINITY): number =>
    atMs +
    slowMotionTransitMs *
      steps.filter((step) => step.atMs < atMs || (step.atMs === atMs && step.localMs <= localMs)).length;
  return {
    arrows: arrows.map((arrow) => ({
      ...arrow,
      sentMs: spread(arrow.sentMs, arrow.sentLocalMs),
      endMs: spread(arrow.endMs, arrow.endLocalMs),
    })),
    events: events.map((event) => ({ ...event, atMs: spread(event.atMs, event.localMs) })),
  };
}

/**
 * Divides a run into columns, oldest first. As in the papers' figures, each kind of message has a column of its own, and
 * a reply is always to the right of its request.
 */
export function arrangeColumns(
  timedArrows: readonly TimedArrow[],
  timedEvents: readonly TimedEvent[],
  byzantineNodes: readonly string[],
): readonly Column[] {
  const { arrows, events } = spreadPausedSteps(timedArrows, timedEvents);
  const builder = new ColumnBuilder();
  // At one instant, a node receives, changes its state, and then sends.
  const steps = [
    ...arrows
      .filter(({ fate, sentMs, endMs }) => fate === 'delivered' && endMs > sentMs)
      .map((each) => ({ atMs: each.endMs, run: () => builder.receive(each) })),
    ...events.map((each) => ({ atMs: each.atMs, run: () => builder.mark(each) })),
    ...arrows.map((each) => ({ atMs: each.sentMs, run: () => builder.send(each) })),
  ].sort((a, b) => a.atMs - b.atMs);
  for (const [i, { atMs, run }] of steps.entries()) {
    if (atMs - (steps[i - 1]?.atMs ?? atMs) > minIdleMs) builder.startRound();
    run();
  }
  return builder.finish(byzantineNodes);
}

type Draft = Pick<Column, 'key' | 'index' | 'round'> & {
  readonly startMs: number;
  /** When the first of its messages arrived. It is infinite until then. */
  firstArrivalMs: number;
  readonly arrows: TimedArrow[];
  readonly events: TimedEvent[];
};

/** Places the steps of a run, which it must be given in the order of their times. */
class ColumnBuilder {
  readonly #columns: Draft[] = [];
  /** The column in which each message arrives. Until it has, that is the one in which it was sent. */
  readonly #lastColumns = new Map<TimedArrow, number>();
  /** For each node, the latest column in which it has sent a message or changed its state. */
  readonly #acted = new Map<string, number>();
  /** For each node, the column of its latest event, and for each link, that of its latest message. Nothing goes before them. */
  readonly #floors = new Map<string, number>();
  /** For each node and heading, the latest column at whose end it has received such a message. */
  readonly #received = new Map<string, Map<string, number>>();
  #round = 0;

  startRound(): void {
    this.#round += 1;
  }

  send(arrow: TimedArrow): void {
    const { id, from, to, sentMs } = arrow;
    const link = `${from} ${to}`;
    const candidates = this.#listColumnsFrom(
      Math.max(this.#floors.get(from) ?? 0, this.#floors.get(link) ?? 0),
    );
    const received = this.#findLastReceipt(from);
    // A node may receive the others' votes before it casts its own, and yet they are all one phase.
    const cause = arrow.standing === 'phase' ? this.#findLastReceipt(from, arrow.heading) : received;
    const column =
      candidates.findLast((each) => each.index > cause && canJoin(arrow, each)) ??
      candidates.find(({ index, arrows }) => index > received && arrows.length === 0) ??
      this.#addColumn(id, sentMs);
    column.arrows.push(arrow);
    this.#lastColumns.set(arrow, column.index);
    this.#floors.set(link, column.index);
    this.#acted.set(from, Math.max(this.#acted.get(from) ?? 0, column.index));
  }

  receive(arrow: TimedArrow): void {
    const { to, heading, sentMs, endMs } = arrow;
    const own = this.#columns[this.#lastColumns.get(arrow) ?? -1];
    if (own === undefined) return;
    own.firstArrivalMs = Math.min(own.firstArrivalMs, endMs);
    const overtaking = this.#columns.findLastIndex(
      ({ startMs, firstArrivalMs }) => startMs > sentMs + jitterMs && firstArrivalMs < endMs - jitterMs,
    );
    const lastColumn = Math.max(own.index, overtaking);
    this.#lastColumns.set(arrow, lastColumn);
    const receipts = this.#received.get(to) ?? new Map<string, number>();
    this.#received.set(to, receipts.set(heading, Math.max(receipts.get(heading) ?? 0, lastColumn)));
  }

  /** Puts an event before the messages that are under way, unless its node has already had a part in them. */
  mark(event: TimedEvent): void {
    const { at, atMs } = event;
    const latest = Math.max(this.#acted.get(at) ?? -1, this.#findLastReceipt(at));
    const column =
      this.#listColumnsFrom(latest + 1).find(
        ({ startMs, firstArrivalMs }) => firstArrivalMs > atMs && atMs - startMs < slowMotionTransitMs,
      ) ?? this.#addColumn(`${at} ${event.localMs ?? atMs} ${event.text}`, atMs);
    column.events.push(event);
    this.#floors.set(at, column.index);
    this.#acted.set(at, column.index);
  }

  finish(byzantineNodes: readonly string[]): readonly Column[] {
    return this.#columns.map(({ key, index, round, arrows, events }) => {
      const placed = arrows.map((arrow) => ({ ...arrow, lastColumn: this.#lastColumns.get(arrow) ?? index }));
      const conflicting = byzantineNodes
        .map((node) => listConflicting(placed, node))
        .find(({ length }) => length > 0);
      return { key, index, round, arrows: placed, events, conflicting: conflicting ?? [] };
    });
  }

  /** Returns the latest column at whose end a node has received a message with another heading than `except`, or -1. */
  #findLastReceipt(node: string, except?: string): number {
    const receipts = [...(this.#received.get(node) ?? [])];
    return Math.max(-1, ...receipts.flatMap(([heading, column]) => (heading === except ? [] : column)));
  }

  /** Returns the current round's columns from this index on. */
  #listColumnsFrom(index: number): readonly Draft[] {
    return this.#columns.slice(index).filter(({ round }) => round === this.#round);
  }

  #addColumn(key: string, startMs: number): Draft {
    const place = { key, index: this.#columns.length, round: this.#round, startMs };
    const column: Draft = { ...place, firstArrivalMs: Number.POSITIVE_INFINITY, arrows: [], events: [] };
    this.#columns.push(column);
    return column;
  }
}

/** Returns whether a message is of a column's kind, and would not hide an earlier one on the same link. */
function canJoin({ from, to, sentMs, heading, standing }: TimedArrow, { arrows }: Draft): boolean {
  return (
    arrows[0]?.heading === heading &&
    arrows[0].standing === standing &&
    arrows.every((other) => other.from !== from || other.to !== to || sentMs - other.sentMs < jitterMs)
  );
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
export function getSubject({ label = '' }: Pick<Arrow, 'label'>): string {
  return label.replace(/[,\n].*/s, '');
}

/** Returns the start of a message's label, without its value and its number. */
export function getKind(label: string): string {
  return getSubject({ label })
    .replace(/(?:^| )#?\d\S*/g, '')
    .trim();
}
