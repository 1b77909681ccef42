import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { BroadcastId, LazyClaim } from '../../core/index.js';

/** Length of a payload digest in bytes. It matches the digests in the trace's delivery events. */
const digestBytes = 8;

/**
 * Returns the claim that a broadcast makes: this id has this payload. A correct origin never reuses an id, so
 * two different claims reveal equivocation.
 */
export function broadcastClaim({
  originIncarnation,
  sequence,
  payload,
}: Omit<BroadcastId, 'origin'> & { readonly payload: Uint8Array }): LazyClaim {
  return {
    slot: `broadcast ${originIncarnation}/${sequence}`,
    what: () => bytesToHex(sha256(payload).subarray(0, digestBytes)),
  };
}
