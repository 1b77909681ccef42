import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { RunSpec } from '../run-spec.js';

/** Returns the SHA-256 hash of a snapshot in hexadecimal, for protocols that certify snapshots. */
export function computeSnapshotDigest(snapshot: Uint8Array): string {
  return bytesToHex(sha256(snapshot));
}

/** Returns the `digest` field of a snapshot event, which is present only if the protocol certifies snapshots. */
export function digestField({ protocol }: RunSpec, snapshot: Uint8Array): { readonly digest?: string } {
  return protocol.signed?.provesSnapshots ? { digest: computeSnapshotDigest(snapshot) } : {};
}
