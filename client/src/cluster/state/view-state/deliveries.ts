import { formatBroadcastId, type NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';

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
 * Adds a delivered message to a node's list, in delivery order. Deliveries that the node reports again after
 * a restart are ignored.
 */
export function addDeliveredMessage(
  all: DeliveriesByNode,
  event: TraceEvent & { readonly type: 'delivery' },
): DeliveriesByNode {
  const { node, origin, preview, incarnation } = event;
  const known = all.get(node) ?? { before: 0, shown: [] };
  const id = formatBroadcastId(event);
  if (event.isRecovered && known.shown.some((each) => each.id === id && each.incarnation <= incarnation))
    return all;
  const shown = known.shown.filter((each) => each.id !== id || each.incarnation <= incarnation);
  const later = shown.findIndex((each) => each.incarnation > incarnation);
  shown.splice(later < 0 ? shown.length : later, 0, { id, origin, preview, incarnation });
  const tooMany = Math.max(0, shown.length - maxDeliveries);
  const next = { before: known.before + tooMany, shown: shown.slice(tooMany) };
  return new Map(all).set(node, next);
}
