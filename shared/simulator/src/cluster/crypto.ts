import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { equalBytes, type NodeId } from '@quorate/protocols/core';
import type { Crypto } from '@quorate/runtime';
import { deriveNodeId } from '@quorate/runtime/wire';

/** A named node. As on a real tab, its id is the hash of its public key. */
export type SimulatedIdentity = {
  readonly name: string;
  readonly id: NodeId;
  readonly publicKey: Uint8Array;
};

/** Derives a node's key and id from its name. */
export function createSimulatedIdentity(name: string): SimulatedIdentity {
  const publicKey = sha256(utf8ToBytes(name));
  return { name, id: deriveNodeId(publicKey), publicKey };
}

/** Returns whether the simulated node with this public key made the signature. */
export function verifySimulatedSignature(
  publicKey: Uint8Array,
  bytes: Uint8Array,
  signature: Uint8Array,
): boolean {
  return equalBytes(signature, keyedHash(deriveNodeId(publicKey), bytes));
}

/**
 * Creates a fast fake `Crypto` for one simulated node. It signs with a non-cryptographic keyed hash. That is
 * enough because simulated attackers never try to break the hash.
 */
export function createIdealisedCrypto(self: NodeId): Crypto {
  return {
    sign: (bytes, done) => done(keyedHash(self, bytes)),
    verify: (signer, bytes, signature, done) => done(equalBytes(signature, keyedHash(signer, bytes))),
  };
}

function keyedHash(signer: NodeId, bytes: Uint8Array): Uint8Array {
  let [a, b] = [0x811c9dc5, 0x9e3779b9];
  for (let i = 0; i < signer.length; i++) {
    a = Math.imul(a ^ signer.charCodeAt(i), 0x01000193);
    b = Math.imul(b ^ signer.charCodeAt(i), 0x85ebca6b);
  }
  for (const byte of bytes) {
    a = Math.imul(a ^ byte, 0x01000193);
    b = Math.imul((b ^ byte) + 0x6d2b79f5, 0xc2b2ae35);
    b ^= b >>> 15;
  }
  return Uint8Array.of(a >>> 24, a >>> 16, a >>> 8, a, b >>> 24, b >>> 16, b >>> 8, b);
}
