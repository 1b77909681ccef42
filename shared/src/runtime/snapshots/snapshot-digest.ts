import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** Returns the SHA-256 hash of a snapshot in hexadecimal, for protocols that certify snapshots. */
export function computeSnapshotDigest(snapshot: Uint8Array): string {
  return bytesToHex(sha256(snapshot));
}
