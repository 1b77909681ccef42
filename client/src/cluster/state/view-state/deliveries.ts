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

/** The differences between a node's delivery order and a reference order. */
export type DeliveryOrderComparison = {
  /** The smallest set of messages that would have to move to match the reference order. */
  readonly moved: ReadonlySet<string>;
  /** The messages in the reference that this node has not delivered, in the reference's order. */
  readonly missing: readonly DeliveredMessage[];
};

/**
 * Returns the first delivery of each broadcast. A node that keeps no delivery log delivers a broadcast again
 * after a restart.
 */
export function dropRepeatedDeliveries(column: readonly DeliveredMessage[]): readonly DeliveredMessage[] {
  const first = new Map<string, DeliveredMessage>();
  for (const each of column) if (!first.has(each.id)) first.set(each.id, each);
  return [...first.values()];
}

/**
 * Compares a node's delivery order with `reference` and returns the reordered and the missing messages. It
 * ignores repeated deliveries and messages that are not in `reference`.
 */
export function compareDeliveryOrders(
  own: readonly DeliveredMessage[],
  reference: readonly DeliveredMessage[],
): DeliveryOrderComparison {
  const referencePositions = new Map(reference.map(({ id }, position) => [id, position]));
  const common = dropRepeatedDeliveries(own).flatMap(({ id }) => {
    const position = referencePositions.get(id);
    return position === undefined ? [] : [{ id, position }];
  });
  const kept = longestIncreasingSubsequence(common.map(({ position }) => position));
  const moved = new Set(common.filter((_, i) => !kept.has(i)).map(({ id }) => id));
  const here = new Set(own.map(({ id }) => id));
  return { moved, missing: reference.filter(({ id }) => !here.has(id)) };
}

/** Returns the indexes of a longest strictly increasing subsequence. */
function longestIncreasingSubsequence(numbers: readonly number[]): ReadonlySet<number> {
  /** For each length, the index of the smallest value that ends a subsequence of that length. */
  const ends: number[] = [];
  const before: (number | undefined)[] = [];
  numbers.forEach((number, i) => {
    const found = ends.findIndex((end) => (numbers[end] ?? 0) >= number);
    const length = found < 0 ? ends.length : found;
    before[i] = ends[length - 1];
    ends[length] = i;
  });
  const kept = new Set<number>();
  for (let at = ends.at(-1); at !== undefined; at = before[at]) kept.add(at);
  return kept;
}

/**
 * Chooses the delivery order that all nodes are compared with: the longest one or, among equally long ones,
 * the one that most nodes share.
 */
export function chooseReferenceDeliveryOrder(
  columns: readonly (readonly DeliveredMessage[])[],
): readonly DeliveredMessage[] {
  const orders = columns.map(dropRepeatedDeliveries);
  const keys = orders.map((order) => order.map(({ id }) => id).join());
  const ranked = orders
    .map((order, i) => ({ order, nodes: keys.filter((key) => key === keys[i]).length }))
    .sort((a, b) => b.order.length - a.order.length || b.nodes - a.nodes);
  return ranked[0]?.order ?? [];
}
