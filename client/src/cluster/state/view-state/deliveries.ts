import { formatBroadcastId, type NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';

/** One delivery of a broadcast message by one node. */
export type DeliveredMessage = {
  readonly id: string;
  readonly origin: NodeId;
  readonly preview: string;
  /** The incarnation of the node when it delivered the message. */
  readonly incarnation: number;
};

/** Each node's most recent deliveries in order, with the number of earlier ones that were evicted. */
export type DeliveriesByNode = ReadonlyMap<
  NodeId,
  { readonly before: number; readonly shown: readonly DeliveredMessage[] }
>;

/** Maximum number of deliveries kept per node. */
export const maxDeliveries = 200;

/**
 * Adds a delivered message to a node's list, in delivery order. A message is listed once, although a restarted
 * node may read it from its log or, if it has none, receive it again.
 */
export function addDeliveredMessage(
  all: DeliveriesByNode,
  event: TraceEvent & { readonly type: 'delivery' },
): DeliveriesByNode {
  const { node, origin, preview, incarnation } = event;
  const known = all.get(node) ?? { before: 0, shown: [] };
  const id = formatBroadcastId(event);
  const isRepeatOf = (first: DeliveredMessage): boolean =>
    event.isRecovered
      ? first.incarnation <= incarnation
      : first.incarnation < incarnation && first.preview === preview;
  if (known.shown.some((each) => each.id === id && isRepeatOf(each))) return all;
  const shown = known.shown.filter((each) => each.id !== id || each.incarnation <= incarnation);
  const later = shown.findIndex((each) => each.incarnation > incarnation);
  shown.splice(later < 0 ? shown.length : later, 0, { id, origin, preview, incarnation });
  const tooMany = Math.max(0, shown.length - maxDeliveries);
  const next = { before: known.before + tooMany, shown: shown.slice(tooMany) };
  return new Map(all).set(node, next);
}
