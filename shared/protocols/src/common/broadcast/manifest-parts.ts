import { type BroadcastId, computeShortDigest, type LazyClaim } from '../../core/index.js';

/** The largest room with quick repair. In it a gossip node's neighbours are most nodes, so pushing to all would be flooding. */
export const maxSmallRoomNodes = 9;

/**
 * The interval between a sender's copies in a free cluster. It leaves almost five seconds at the default speed to close
 * the sender's tab. The last copy is still acknowledged before its retransmission is due.
 */
export const freeClusterStaggerMs = 120;

/**
 * Returns the claim "this broadcast id has this payload", which is used to detect equivocation. A correct
 * sender never reuses an id, so two different payloads for one id prove that it is Byzantine.
 */
export function createBroadcastClaim({
  originIncarnation,
  sequence,
  payload,
}: Omit<BroadcastId, 'origin'> & { readonly payload: Uint8Array }): LazyClaim {
  return {
    slot: `broadcast ${originIncarnation}/${sequence}`,
    what: () => computeShortDigest(payload),
  };
}
