import type { TimelineEvent } from './timeline-events.js';

/** When the UI shows a timeline event, it includes whatever happened up to this many simulated ms later. */
export const simultaneousEventToleranceMs = 0.5;

/*
 * The timeline spaces events evenly, regardless of the time between them. Position 0 is the first event, and
 * the position after the last event is the present.
 */

/**
 * Converts a cluster time to a position on the timeline, where events are evenly spaced. It interpolates
 * linearly between events.
 */
export function convertTimeToTimelinePosition(
  events: readonly TimelineEvent[],
  atMs: number,
  nowMs: number,
): number {
  const i = events.findLastIndex((event) => event.atMs <= atMs);
  if (i < 0) return 0;
  const from = events[i]?.atMs ?? 0;
  const to = events[i + 1]?.atMs ?? nowMs;
  return i + Math.min(1, (atMs - from) / Math.max(1, to - from));
}

/** Converts a timeline position to a cluster time. */
export function convertTimelinePositionToTime(
  events: readonly TimelineEvent[],
  position: number,
  nowMs: number,
): number {
  const i = Math.min(Math.floor(position), events.length - 1);
  const from = (events[i]?.atMs ?? 0) + simultaneousEventToleranceMs;
  const to = events[i + 1]?.atMs ?? nowMs;
  return from + Math.max(0, to - from) * (position - i);
}

/**
 * Returns the index of the timeline event before the displayed time, or null if there is none. `atMs` is the
 * displayed time, or null for the present.
 */
export function previousEventIndex(events: readonly TimelineEvent[], atMs: number | null): number | null {
  const i =
    atMs === null
      ? events.length - 1
      : events.findLastIndex((event) => event.atMs < atMs - 2 * simultaneousEventToleranceMs);
  return i < 0 ? null : i;
}

export type ReplayRange = { readonly fromMs: number; readonly toMs: number; readonly durationMs: number };
