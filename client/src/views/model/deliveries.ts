import { broadcastName, type NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';

/** One delivery of a broadcast message by one node. */
export type Delivered = {
  readonly id: string;
  readonly origin: NodeId;
  readonly preview: string;
  /** The incarnation of the node when it delivered the message. */
  readonly life: number;
};

/** Each node's most recent deliveries in order, with the number of earlier ones that were evicted. */
export type Deliveries = ReadonlyMap<
  NodeId,
  { readonly before: number; readonly shown: readonly Delivered[] }
>;

/** Maximum number of deliveries kept per node. */
export const deliveriesMax = 200;

/**
 * Adds a delivery. A restarted node reports its recovered deliveries again, and these are ignored as
 * duplicates. A late report from an earlier incarnation is inserted before the newer deliveries.
 */
export function withDelivery(all: Deliveries, event: TraceEvent & { readonly type: 'delivery' }): Deliveries {
  const { node, origin, preview, life } = event;
  const known = all.get(node) ?? { before: 0, shown: [] };
  const id = broadcastName(event);
  if (event.isRecovered && known.shown.some((each) => each.id === id && each.life <= life)) return all;
  const shown = known.shown.filter((each) => each.id !== id || each.life <= life);
  const later = shown.findIndex((each) => each.life > life);
  shown.splice(later < 0 ? shown.length : later, 0, { id, origin, preview, life });
  const tooMany = Math.max(0, shown.length - deliveriesMax);
  const next = { before: known.before + tooMany, shown: shown.slice(tooMany) };
  return new Map(all).set(node, next);
}

/** The differences between a node's delivery order and a reference order. */
export type Compared = {
  /** The smallest set of messages that would have to move to match the reference order. */
  readonly moved: ReadonlySet<string>;
  /** The messages in the reference that this node has not delivered, in the reference's order. */
  readonly missing: readonly Delivered[];
};

/** Returns the first delivery of each broadcast. A node that keeps no delivery log delivers a broadcast again after a restart. */
export function firstDeliveries(column: readonly Delivered[]): readonly Delivered[] {
  const first = new Map<string, Delivered>();
  for (const each of column) if (!first.has(each.id)) first.set(each.id, each);
  return [...first.values()];
}

/** Compares a node's first deliveries with those of `reference`. What only this node has is neither moved nor missing. */
export function compareOrders(own: readonly Delivered[], reference: readonly Delivered[]): Compared {
  const placeThere = new Map(reference.map(({ id }, place) => [id, place]));
  const common = firstDeliveries(own).flatMap(({ id }) => {
    const place = placeThere.get(id);
    return place === undefined ? [] : [{ id, place }];
  });
  const kept = longestRising(common.map(({ place }) => place));
  const moved = new Set(common.filter((_, i) => !kept.has(i)).map(({ id }) => id));
  const here = new Set(own.map(({ id }) => id));
  return { moved, missing: reference.filter(({ id }) => !here.has(id)) };
}

/** Returns the indexes of a longest strictly increasing subsequence. */
function longestRising(numbers: readonly number[]): ReadonlySet<number> {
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

/** Returns the column to compare the others with: the longest one and, among several, the order that most nodes share. */
export function referenceOf(columns: readonly (readonly Delivered[])[]): readonly Delivered[] {
  const orders = columns.map(firstDeliveries);
  const keys = orders.map((order) => order.map(({ id }) => id).join());
  const ranked = orders
    .map((order, i) => ({ order, nodes: keys.filter((key) => key === keys[i]).length }))
    .sort((a, b) => b.order.length - a.order.length || b.nodes - a.nodes);
  return ranked[0]?.order ?? [];
}
