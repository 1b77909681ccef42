import { evictOldest, formatBroadcastId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import {
  type Narration,
  type TrackedBroadcast,
  withTimelineEvent,
} from '../../../model/narration/narration.js';
import type { EventTime, TimelineEvent } from '../../../model/timeline/timeline-events.js';
import type { TraceRules } from '../../../model/trace-rules.js';

/** The rules that every broadcast protocol shares: the narration tracks which nodes deliver each message. */
export const broadcastTraceRules = {
  narrate: (narration, event, when) =>
    event.type === 'delivery' ? applyDelivery(narration, event, when) : narration,
} satisfies TraceRules;

/** Maximum number of broadcasts to track. The oldest are evicted first. */
const maxBroadcasts = 64;

function applyDelivery(
  narration: Narration,
  event: Extract<TraceEvent, { readonly type: 'delivery' }>,
  when: EventTime,
): Narration {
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
