import { evictOldest, type MessageDisplayInfo } from '@quorate/protocols/core';

/**
 * How one broadcast spread through an overlay: the total number of copies received and the largest hop count.
 */
export type SpreadStats = {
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
 * Returns the relative message redundancy (Leitão et al.): the surplus copies per receiving node. Returns
 * null if the broadcast reached no other node or some copies may be uncounted. `missed` is the number of
 * trace events that this tab is missing now.
 */
export function relativeMessageRedundancy(
  stats: SpreadStats,
  reached: number,
  missed: number,
): number | null {
  const { copies, isUnsure, missedBefore } = stats;
  const isWhole = missed <= missedBefore && !isUnsure && copies >= reached - 1;
  return reached < 2 || !isWhole ? null : copies / (reached - 1) - 1;
}
