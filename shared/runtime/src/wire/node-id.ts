import { sha256 } from '@noble/hashes/sha2.js';
import type { NodeId } from '@quorate/protocols/core';
import { base32nopad } from '@scure/base';

const hashBytes = 16;

/**
 * Derives a node id from a public key: the first 128 bits of its SHA-256 hash in lower-case base32 (26
 * characters).
 */
export function deriveNodeId(publicKey: Uint8Array): NodeId {
  const upperCase = base32nopad.encode(sha256(publicKey).subarray(0, hashBytes));
  // Code that replicas share avoids the engine's case conversion, which depends on its Unicode version.
  return upperCase.replace(/[A-Z]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) + 32));
}
