import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeMembershipChallenge, type MembershipProof } from '@quorate/runtime/wire';
import type { MeshIdentityProvider, SignatureVerifier } from '../../net/index.js';
import { deriveNodeId, type UnclaimedIdentity, verifySignature } from '../../node/index.js';
import type { Signer } from '../state/index.js';

/**
 * Adapts the browser's signature verification to the room's callback interface. An error counts as an invalid
 * signature.
 */
export const verifySignatureWithCallback: SignatureVerifier = (publicKey, bytes, signature, done) => {
  verifySignature(publicKey, bytes, signature).then(done, (cause: unknown) => {
    console.error('Signature verification failed:', cause);
    done(false);
  });
};

/**
 * Adapts a tab's identity to the room's callback-based `Signer` interface. The callback receives null if
 * signing fails.
 */
export function createSigner({ nodeId, publicKey, sign }: Omit<UnclaimedIdentity, 'keys'>): Signer {
  return {
    node: nodeId,
    publicKey,
    sign: (bytes, done) => {
      sign(bytes).then(done, (cause: unknown) => {
        console.error('Signing failed:', cause);
        done(null);
      });
    },
  };
}

/**
 * Wraps this tab's signing key in the interface that peer-to-peer connections use to authenticate each other
 * in one room.
 */
export function createMeshIdentityProvider(
  room: string,
  { publicKey, sign }: Signer,
  admission: MeshIdentityProvider['admission'],
): MeshIdentityProvider {
  const randomBytes = (length: number) => crypto.getRandomValues(new Uint8Array(length));
  return {
    room,
    admission,
    publicKey,
    nodeIdOf: deriveNodeId,
    randomBytes,
    sign,
    verify: verifySignatureWithCallback,
  };
}

/**
 * Returns a function that signs a connection id, to prove to the signaling server that this tab owns its node
 * id.
 */
export function createNodeIdOwnershipProver({
  publicKey,
  sign,
}: UnclaimedIdentity): (connection: string) => Promise<MembershipProof> {
  return async (connection) => ({
    publicKey: bytesToHex(publicKey),
    signature: bytesToHex(await sign(encodeMembershipChallenge(connection))),
  });
}
