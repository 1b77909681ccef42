import type { TimelineEvent } from './timeline-events.js';
import { convertTimeToTimelinePosition } from './timeline-position.js';

/**
 * A stretch of the UI's timeline during which the leaders do not change. `epochs` lists their epochs, newest
 * first; there are two while an old leader is unaware of its successor. If there are ballots but no leader, it holds the
 * highest ballot so far.
 */
export type LeadershipSpan = {
  readonly from: number;
  readonly to: number;
  readonly epochs: readonly number[];
};

/**
 * A period without a leader that is shorter than this is not drawn. The timeline spaces events evenly, so
 * such a short period would look much longer than it was.
 */
const maxHandoverMs = 50;

/**
 * Splits the timeline between positions `first` and `end` into spans that each have a constant set of
 * leaders.
 */
export function computeLeadershipSpans(
  events: readonly TimelineEvent[],
  nowMs: number,
  first: number,
  end: number,
): readonly LeadershipSpan[] {
  const led = events.flatMap((event, from) => {
    if (event.kind !== 'elected' && event.kind !== 'prepare') return [];
    const to =
      event.kind === 'elected' ? endOf(events, event.untilMs, nowMs) : preemptedAt(events, from, event.epoch);
    return to <= first || from >= end ? [] : [{ from, to, epoch: event.epoch }];
  });
  const within = (position: number): number => Math.min(end, Math.max(first, position));
  const positions = [first, end, ...led.flatMap(({ from, to }) => [within(from), within(to)])];
  const borders = [...new Set(positions)].sort((a, b) => a - b);
  return borders.slice(1).map((to, i) => {
    const from = borders[i] ?? first;
    const there = led.filter((each) => each.from <= from && each.to >= to);
    return { from, to, epochs: there.map(({ epoch }) => epoch).sort((a, b) => b - a) };
  });
}

/** Returns the timeline position at which a higher ballot began. */
function preemptedAt(events: readonly TimelineEvent[], from: number, ballot: number): number {
  const next = events.findIndex((each, i) => i > from && each.kind === 'prepare' && each.epoch > ballot);
  return next < 0 ? events.length : next;
}

/** Returns the timeline position at which a leadership ended. */
function endOf(events: readonly TimelineEvent[], untilMs: number | null, nowMs: number): number {
  if (untilMs === null) return events.length;
  const next = events.findIndex(({ kind, atMs }) => kind === 'elected' && atMs >= untilMs);
  const isHandedOver = (events[next]?.atMs ?? Infinity) - untilMs < maxHandoverMs;
  return isHandedOver ? next : convertTimeToTimelinePosition(events, untilMs, nowMs);
}
