import type { TimelineEvent } from './timeline-events.js';
import { convertTimeToTimelinePosition } from './timeline-position.js';

/**
 * A stretch of the timeline during which the set of leaders does not change, with their epochs, newest first.
 * There are two epochs while an old leader has not yet learned of the new one. In leaderless Paxos, the epoch
 * is the highest ballot so far.
 */
export type LeadershipSpan = {
  readonly from: number;
  readonly to: number;
  readonly epochs: readonly number[];
};

/**
 * Longest gap between two leaders that the timeline omits. The timeline spaces events evenly, so it would
 * exaggerate such a short gap.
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
