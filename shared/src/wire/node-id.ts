import { sha256 } from '@noble/hashes/sha2.js';
import type { NodeId } from '../core/index.js';

const alphabet = 'abcdefghijklmnopqrstuvwxyz234567';
const hashBytes = 16;

/**
 * Derives a node id from a public key: the first 128 bits of its SHA-256 hash in lower-case base32 (26
 * characters).
 */
export function deriveNodeId(publicKey: Uint8Array): NodeId {
  return encodeBase32(sha256(publicKey).subarray(0, hashBytes));
}

/** Encodes bytes as lower-case RFC 4648 base32 without padding. */
export function encodeBase32(bytes: Uint8Array): string {
  let text = '';
  let bits = 0;
  let value = 0;
  for (const byte of bytes) {
    value = (value << 8) | byte;
    bits += 8;
    while (bits >= 5) {
      bits -= 5;
      text += alphabet[(value >>> bits) & 31];
    }
    value &= (1 << bits) - 1;
  }
  return bits === 0 ? text : text + alphabet[(value << (5 - bits)) & 31];
}
