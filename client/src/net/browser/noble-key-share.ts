import { x25519 } from '@noble/curves/ed25519.js';
import type { EphemeralKeyPair } from '../relay/ports.js';

/** Generates an ephemeral X25519 key pair without WebCrypto. */
export function createKeyPairWithoutWebCrypto(): EphemeralKeyPair {
  const { secretKey, publicKey } = x25519.keygen();
  const agree = (otherKey: Uint8Array): Uint8Array | null => {
    try {
      return x25519.getSharedSecret(secretKey, otherKey);
    } catch {
      // The library throws for a low-order public key, which would make the shared secret predictable.
      return null;
    }
  };
  return { publicKey, agree: (otherKey, done) => done(agree(otherKey)) };
}
