import { type BroadcastId, computeShortDigest, type LazyClaim } from '../../core/index.js';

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
