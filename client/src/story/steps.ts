import type { Moment } from './moments.js';

/**
 * Trace events that follow a timeline event within this many ms of cluster time are displayed together with
 * it.
 */
export const breathMs = 0.5;

/*
 * The timeline spaces events evenly, regardless of the time between them. Position 0 is the first event, and
 * the position after the last event is the present.
 */

/** Converts a cluster time to a timeline position, interpolating linearly between events. */
export function placeOf(moments: readonly Moment[], atMs: number, nowMs: number): number {
  const i = moments.findLastIndex((moment) => moment.atMs <= atMs);
  if (i < 0) return 0;
  const from = moments[i]?.atMs ?? 0;
  const to = moments[i + 1]?.atMs ?? nowMs;
  return i + Math.min(1, (atMs - from) / Math.max(1, to - from));
}

/** Converts a timeline position to a cluster time. */
export function timeOf(moments: readonly Moment[], place: number, nowMs: number): number {
  const i = Math.min(Math.floor(place), moments.length - 1);
  const from = (moments[i]?.atMs ?? 0) + breathMs;
  const to = moments[i + 1]?.atMs ?? nowMs;
  return from + Math.max(0, to - from) * (place - i);
}

/**
 * Returns the index of the timeline event before the displayed time, or null if there is none. `atMs` is the
 * displayed time, or null for the present.
 */
export function momentBefore(moments: readonly Moment[], atMs: number | null): number | null {
  const i =
    atMs === null ? moments.length - 1 : moments.findLastIndex((moment) => moment.atMs < atMs - 2 * breathMs);
  return i < 0 ? null : i;
}

/**
 * Returns the range of cluster time that led up to a timeline event, and the real time in which to replay it.
 * The replay runs at half the original speed and lasts between 4 and 15 seconds.
 */
export function replayOf(moments: readonly Moment[], index: number, pace: number): Replay | null {
  const moment = moments[index];
  if (moment === undefined) return null;
  const longestMs = (replayMaxMs / 2) * pace;
  const before = moments.slice(0, index).findLast(({ atMs }) => atMs < moment.atMs)?.atMs ?? 0;
  const fromMs = Math.max(before, moment.atMs - longestMs);
  const toMs = moment.atMs + breathMs;
  return { fromMs, toMs, forMs: Math.max(replayMinMs, ((toMs - fromMs) / pace) * 2) };
}

export type Replay = { readonly fromMs: number; readonly toMs: number; readonly forMs: number };

const replayMinMs = 4_000;
const replayMaxMs = 15_000;
