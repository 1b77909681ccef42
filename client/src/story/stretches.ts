import type { Moment } from './moments.js';
import { placeOf } from './steps.js';

/**
 * A range of timeline positions with the epochs of its leaders, newest first. There are two epochs until an
 * old leader learns of the new one. In leaderless Paxos, the epoch is the highest ballot so far.
 */
export type Stretch = { readonly from: number; readonly to: number; readonly reigns: readonly number[] };

/**
 * A gap between two leaders that is shorter than this counts as a handover and is not drawn, because the
 * evenly spaced timeline would exaggerate it.
 */
const handoverMs = 50;

/**
 * Splits the timeline between positions `first` and `end` into spans that each have a constant set of
 * leaders.
 */
export function stretchesOf(
  moments: readonly Moment[],
  nowMs: number,
  first: number,
  end: number,
): readonly Stretch[] {
  const led = moments.flatMap((moment, from) => {
    if (moment.kind !== 'leads' && moment.kind !== 'asks') return [];
    const to =
      moment.kind === 'leads'
        ? endOf(moments, moment.untilMs, nowMs)
        : overtakenAt(moments, from, moment.reign);
    return to <= first || from >= end ? [] : [{ from, to, reign: moment.reign }];
  });
  const within = (place: number): number => Math.min(end, Math.max(first, place));
  const places = [first, end, ...led.flatMap(({ from, to }) => [within(from), within(to)])];
  const borders = [...new Set(places)].sort((a, b) => a - b);
  return borders.slice(1).map((to, i) => {
    const from = borders[i] ?? first;
    const there = led.filter((each) => each.from <= from && each.to >= to);
    return { from, to, reigns: there.map(({ reign }) => reign).sort((a, b) => b - a) };
  });
}

/** Returns the timeline position at which a higher ballot began. */
function overtakenAt(moments: readonly Moment[], from: number, ballot: number): number {
  const next = moments.findIndex((each, i) => i > from && each.kind === 'asks' && each.reign > ballot);
  return next < 0 ? moments.length : next;
}

/** Returns the timeline position at which a leadership ended. */
function endOf(moments: readonly Moment[], untilMs: number | null, nowMs: number): number {
  if (untilMs === null) return moments.length;
  const next = moments.findIndex(({ kind, atMs }) => kind === 'leads' && atMs >= untilMs);
  const isHandedOver = (moments[next]?.atMs ?? Infinity) - untilMs < handoverMs;
  return isHandedOver ? next : placeOf(moments, untilMs, nowMs);
}
