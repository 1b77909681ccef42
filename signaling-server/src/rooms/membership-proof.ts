import { createPublicKey, verify } from 'node:crypto';
import { deriveNodeId, encodeMembershipChallenge, type MembershipProof } from '@quorate/shared/wire';

/**
 * Whether `proof` is a valid signature of this connection's id, made with the key from which `nodeId` is
 * derived.
 */
export function verifyMembershipProof(
  nodeId: string,
  proof: MembershipProof | undefined,
  connection: string,
): boolean {
  if (proof === undefined) return false;
  const publicKey = Buffer.from(proof.publicKey, 'hex');
  if (deriveNodeId(publicKey) !== nodeId) return false;
  const jwk = { kty: 'OKP', crv: 'Ed25519', x: publicKey.toString('base64url') };
  const key = createPublicKey({ key: jwk, format: 'jwk' });
  return verify(null, encodeMembershipChallenge(connection), key, Buffer.from(proof.signature, 'hex'));
}
