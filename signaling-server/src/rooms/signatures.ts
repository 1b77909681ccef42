import { createPublicKey, verify } from 'node:crypto';
import {
  deriveNodeId,
  encodeMembershipChallenge,
  findPolicyProblem,
  getPolicySignatures,
  getTicketSignature,
  type MembershipProof,
  type RoomPolicy,
  type SignatureCheck,
  type Ticket,
} from '@quorate/runtime/wire';
import { deriveRoomCode } from './codes.js';

function isValidSignature([publicKey, bytes, signature]: SignatureCheck): boolean {
  const jwk = { kty: 'OKP', crv: 'Ed25519', x: Buffer.from(publicKey).toString('base64url') };
  return verify(null, bytes, createPublicKey({ key: jwk, format: 'jwk' }), signature);
}

/** Returns whether `proof` is a signature of this connection's id, made with the key from which `nodeId` is derived. */
export function verifyMembershipProof(nodeId: string, proof: MembershipProof, connection: string): boolean {
  const publicKey = Buffer.from(proof.publicKey, 'hex');
  return (
    deriveNodeId(publicKey) === nodeId &&
    isValidSignature([publicKey, encodeMembershipChallenge(connection), Buffer.from(proof.signature, 'hex')])
  );
}

/** Returns whether a policy's code belongs to its host, and that host or one of its co-hosts has signed it. */
export function verifyPolicy(policy: RoomPolicy): boolean {
  return (
    deriveRoomCode(policy.host) === policy.code &&
    findPolicyProblem(policy) === null &&
    getPolicySignatures(policy).every(isValidSignature)
  );
}

/** Returns whether a ticket was signed for this room. `isTicketRevoked` checks the issuer's authority. */
export function verifyTicket(policy: RoomPolicy, ticket: Ticket): boolean {
  return isValidSignature(getTicketSignature(policy, ticket));
}
