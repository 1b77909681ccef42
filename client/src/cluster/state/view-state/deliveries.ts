import {
  evictOldest,
  formatBroadcastId,
  type MessageDisplayInfo,
  type NodeId,
} from '@quorate/protocols/core';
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

/**
 * How one broadcast spread through an overlay: the total number of copies received and the largest hop count.
 */
type SpreadStats = {
  readonly copies: number;
  readonly hops: number;
  /**
   * True if the count of received copies may be too low. This happens after a message that does not say which
   * broadcasts it carries, such as an anti-entropy repair.
   */
  readonly isUnsure: boolean;
  /**
   * How many trace events this tab was missing when the broadcast began. If more are missing later, some
   * copies of the broadcast may be uncounted.
   */
  readonly missedBefore: number;
};
/** Statistics keyed by broadcast name, oldest first. */
export type SpreadByBroadcast = ReadonlyMap<string, SpreadStats>;

const maxTrackedBroadcasts = 100;

/** One received copy of a broadcast: the broadcast's id, and the number of hops that the copy travelled. */
export type BroadcastCopy = { readonly message: string; readonly hops: number };

/**
 * Updates a broadcast's statistics for one received message. If `identify` cannot determine which
 * broadcast the message carries, all statistics are marked as uncertain. `missed` returns how many trace events
 * this tab is missing.
 */
export function recordBroadcastCopy(
  all: SpreadByBroadcast,
  info: MessageDisplayInfo,
  identify: (info: MessageDisplayInfo) => BroadcastCopy | null,
  missed: () => number,
): SpreadByBroadcast {
  if (info.entries === 0) return all;
  const copy = identify(info);
  if (copy === null)
    return all.size === 0 ? all : new Map([...all].map(([id, stats]) => [id, { ...stats, isUnsure: true }]));
  const { message, hops } = copy;
  const known = all.get(message) ?? { copies: 0, hops: 0, isUnsure: false, missedBefore: missed() };
  const next = new Map(all).set(message, {
    ...known,
    copies: known.copies + 1,
    hops: Math.max(known.hops, hops),
  });
  evictOldest(next, maxTrackedBroadcasts);
  return next;
}

/**
 * Returns whether a broadcast has reached another node, and all of its copies have been counted. `missed` is the number
 * of trace events that this tab is missing now.
 */
export function hasCountedAllCopies(stats: SpreadStats, reached: number, missed: number): boolean {
  return reached > 1 && stats.copies >= reached - 1 && missed <= stats.missedBefore && !stats.isUnsure;
}
