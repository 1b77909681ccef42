import type { TimelineEvent } from './timeline-events.js';
import type { ReplayRange } from './timeline-position.js';
import { simultaneousEventToleranceMs } from './timeline-position.js';

/**
 * Returns the time range to replay in order to show what led up to a timeline event. The replay runs at half
 * the original speed, adjusted so that it lasts between 4 and 15 real seconds.
 */
export function computeReplayRange(
  events: readonly TimelineEvent[],
  index: number,
  speed: number,
): ReplayRange | null {
  const event = events[index];
  if (event === undefined) return null;
  const longestMs = (maxReplayMs / 2) * speed;
  const before = events.slice(0, index).findLast(({ atMs }) => atMs < event.atMs)?.atMs ?? 0;
  const fromMs = Math.max(before, event.atMs - longestMs);
  const toMs = event.atMs + simultaneousEventToleranceMs;
  return { fromMs, toMs, durationMs: Math.max(minReplayMs, ((toMs - fromMs) / speed) * 2) };
}

const minReplayMs = 4_000;
const maxReplayMs = 15_000;
