import type { TimelineEvent } from './timeline-events.js';
import { convertTimeToTimelinePosition } from './timeline-position.js';

/** Two positions on the timeline, between which a node leads or a Paxos ballot exists. */
export type LeadershipSpan = { readonly from: number; readonly to: number };

/**
 * A period without a leader that is shorter than this is not drawn. The timeline spaces events evenly, so
 * such a short period would look much longer than it was.
 */
const maxHandoverMs = 50;

/** Returns a span for each leader. Two spans overlap while an old leader is unaware of its successor. */
export function computeLeadershipSpans(
  events: readonly TimelineEvent[],
  nowMs: number,
): readonly LeadershipSpan[] {
  return events.flatMap((event, from) => {
    if (event.kind === 'prepare') return { from, to: events.length };
    return event.kind === 'elected' ? { from, to: endOf(events, event.untilMs, nowMs) } : [];
  });
}

/** Returns the timeline position at which a leadership ended. */
function endOf(events: readonly TimelineEvent[], untilMs: number | null, nowMs: number): number {
  if (untilMs === null) return events.length;
  const next = events.findIndex(({ kind, atMs }) => kind === 'elected' && atMs >= untilMs);
  const isHandedOver = (events[next]?.atMs ?? Infinity) - untilMs < maxHandoverMs;
  return isHandedOver ? next : convertTimeToTimelinePosition(events, untilMs, nowMs);
}
