import { evictOldest } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';

/**
 * How one broadcast spread through an overlay: the total number of copies received and the largest hop count.
 */
export type GossipStats = {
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
/** Gossip statistics keyed by broadcast name, oldest first. */
export type GossipStatsByMessage = ReadonlyMap<string, GossipStats>;

const maxTrackedBroadcasts = 100;

/**
 * Updates a broadcast's statistics for one received gossip message. If the message does not say which
 * broadcast it carries, all statistics are marked as uncertain. `missed` returns how many trace events this
 * tab is missing.
 */
export function recordGossipReceipt(
  all: GossipStatsByMessage,
  { info }: TraceEvent & { readonly type: 'delivered' },
  missed: () => number,
): GossipStatsByMessage {
  const { message, round } = info.summary;
  if (info.entries === 0) return all;
  if (typeof message !== 'string' || typeof round !== 'number')
    return all.size === 0 ? all : new Map([...all].map(([id, stats]) => [id, { ...stats, isUnsure: true }]));
  const known = all.get(message) ?? { copies: 0, hops: 0, isUnsure: false, missedBefore: missed() };
  const next = new Map(all).set(message, {
    ...known,
    copies: known.copies + 1,
    // The sender's own copies are round 0, and have travelled one hop on arrival.
    hops: Math.max(known.hops, round + 1),
  });
  evictOldest(next, maxTrackedBroadcasts);
  return next;
}

/**
 * Returns the relative message redundancy (Leitão et al.): the surplus copies per receiving node. Returns
 * null if the broadcast reached no other node or some copies may be uncounted. `missed` is the number of
 * trace events that this tab is missing now.
 */
export function relativeMessageRedundancy(
  stats: GossipStats,
  reached: number,
  missed: number,
): number | null {
  const { copies, isUnsure, missedBefore } = stats;
  const isWhole = missed <= missedBefore && !isUnsure && copies >= reached - 1;
  return reached < 2 || !isWhole ? null : copies / (reached - 1) - 1;
}
