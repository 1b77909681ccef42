import { evictOldest, formatBroadcastId, type NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { EventTime, TimelineEvent } from '../timeline/timeline-events.js';
import type { Narration } from './narration.js';

/** A broadcast message, with its sender, the sender's incarnation and the nodes that have delivered it. */
export type TrackedBroadcast = {
  readonly origin: NodeId;
  readonly incarnation: number;
  readonly text: string;
  readonly deliveredBy: ReadonlySet<NodeId>;
};

/** Maximum number of broadcasts to track. The oldest are evicted first. */
const maxBroadcasts = 64;

/**
 * Records that a node has delivered a broadcast message. Returns the updated summary of the run (the
 * narration) and the resulting timeline event, if any.
 */
export function applyDeliveryEvent(
  narration: Narration,
  event: Extract<TraceEvent, { readonly type: 'delivery' }>,
  when: EventTime,
): readonly [Narration, TimelineEvent | null] {
  const { node, incarnation, origin, preview: text } = event;
  const { members, broadcasts } = narration;
  const name = formatBroadcastId(event);
  const known = broadcasts.get(name);
  // Ignore deliveries from consensus protocols, which also deliver committed commands, and messages that the
  // node already delivered in an earlier incarnation.
  const isOtherProtocol = ![...members.values()].some(({ role }) => role === 'member');
  if (isOtherProtocol || known?.deliveredBy.has(node) === true || (known === undefined && event.isRecovered))
    return [narration, null];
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
  return [{ ...narration, broadcasts: next }, timelineEvent];
}
