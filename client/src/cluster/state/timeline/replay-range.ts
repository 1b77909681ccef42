import type { ReplayRange } from './timeline-position.js';
import { simultaneousEventToleranceMs } from './timeline-position.js';

/** The time of an event, and the period around it that is worth replaying, in cluster ms. */
export type EventPeriod = { readonly sinceMs: number; readonly atMs: number; readonly untilMs: number };

const minReplayMs = 4_000;
const maxReplayMs = 15_000;

/**
 * Returns the part of an event's period to replay. The replay runs at half the original speed, adjusted so that it
 * lasts between 4 and 15 real seconds.
 */
export function computeReplayRange({ sinceMs, atMs, untilMs }: EventPeriod, speed: number): ReplayRange {
  const longestMs = (maxReplayMs / 2) * speed;
  const fromMs = Math.max(sinceMs, atMs - longestMs);
  const toMs = Math.min(untilMs, fromMs + longestMs) + simultaneousEventToleranceMs;
  return { fromMs, toMs, durationMs: Math.max(minReplayMs, ((toMs - fromMs) / speed) * 2) };
}
