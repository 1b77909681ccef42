import { evictOldest, formatBroadcastId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { withTimelineEvent } from '../../../model/narration/narration.js';
import type { Narration, TrackedBroadcast } from '../../../model/narration/narration-state.js';
import type { EventTime, TimelineEvent } from '../../../model/timeline/timeline-events.js';

/** Maximum number of broadcasts to track. The oldest are evicted first. */
const maxBroadcasts = 64;

/** Records which nodes have delivered each broadcast, and adds its first and last delivery to the timeline. */
export function trackDeliveries(narration: Narration, event: TraceEvent, when: EventTime): Narration {
  if (event.type !== 'delivery') return narration;
  const { node, incarnation, origin, preview: text } = event;
  const { members, broadcasts } = narration;
  const name = formatBroadcastId(event);
  const known = broadcasts.get(name);
  // Ignore a message that the node already delivered in an earlier incarnation.
  if (known === undefined ? event.isRecovered : known.deliveredBy.has(node)) return narration;
  const senderIncarnation = node === origin ? incarnation : (members.get(origin)?.incarnation ?? 0);
  const now: TrackedBroadcast = {
    origin,
    incarnation: senderIncarnation,
    text,
    ...known,
    deliveredBy: new Set(known?.deliveredBy).add(node),
  };
  const next = new Map(broadcasts).set(name, now);
  evictOldest(next, maxBroadcasts);
  const isDeliveredByAll = [...members].every(([id, { isUp }]) => !isUp || now.deliveredBy.has(id));
  const timelineEvent: TimelineEvent | null = isDeliveredByAll
    ? { ...when, kind: 'delivered-by-all', node: origin, text }
    : known === undefined
      ? { ...when, kind: 'broadcast', node: origin, text, count: 1 }
      : null;
  return withTimelineEvent({ ...narration, broadcasts: next }, timelineEvent);
}
