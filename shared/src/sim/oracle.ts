import { equalBytes, type NodeId } from '../core/index.js';
import type { Crypto } from '../runtime/index.js';

/**
 * Returns a `Crypto` with idealised signatures for one simulated node: no other node's `Crypto` can produce
 * them. Uses a fast keyed hash instead of a secure one, because nothing in a simulation searches for
 * collisions.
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
  const sealed = new Uint8Array(8);
  new DataView(sealed.buffer).setUint32(0, a);
  new DataView(sealed.buffer).setUint32(4, b);
  return sealed;
}
