import { type NodeId, nextUint32, type RandomState, type Signed, serverInstance } from '../../core/index.js';
import type { Digest } from './messages.js';

/** Builds a statement in the Byzantine node's own name. The runtime signs it like any other. */
export function ownStatement<Body>(
  { self }: { readonly self: NodeId },
  statement: string,
  body: Body,
): Signed<Body> {
  return { signer: self, instance: serverInstance, statement, body, signature: null };
}

/**
 * Builds a statement in another node's name. Its signature is invalid, because the Byzantine node lacks that
 * node's key.
 */
export function forgedStatement<Body>(signer: NodeId, statement: string, body: Body): Signed<Body> {
  return { signer, instance: serverInstance, statement, body, signature: new Uint8Array(8) };
}

export function randomDigest(random: RandomState): Digest {
  let digest = '';
  for (let i = 0; i < 8; i++) digest += nextUint32(random).toString(16).padStart(8, '0');
  return digest;
}
