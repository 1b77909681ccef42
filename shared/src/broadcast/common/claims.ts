import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { BroadcastId, LazyClaim } from '../../core/index.js';

/** Length of a payload digest in bytes. It matches the digests in the trace's delivery events. */
const digestBytes = 8;

/**
 * Returns the statement that a broadcast id has a certain payload, for equivocation detection. A correct
 * sender never reuses an id, so two payloads for one id show that it equivocated.
 */
export function createBroadcastClaim({
  originIncarnation,
  sequence,
  payload,
}: Omit<BroadcastId, 'origin'> & { readonly payload: Uint8Array }): LazyClaim {
  return {
    slot: `broadcast ${originIncarnation}/${sequence}`,
    what: () => bytesToHex(sha256(payload).subarray(0, digestBytes)),
  };
}
