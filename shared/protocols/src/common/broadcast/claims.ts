import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { BroadcastId, LazyClaim } from '../../core/index.js';

/** Length of a payload digest in bytes. It matches the digests in the trace's delivery events. */
const digestBytes = 8;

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
    what: () => bytesToHex(sha256(payload).subarray(0, digestBytes)),
  };
}
