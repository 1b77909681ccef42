import {
  type NodeId,
  nextUint32,
  type RandomState,
  type Signed,
  serverInstanceName,
} from '@quorate/protocols/core';
import type { Digest } from '@quorate/protocols/pbft/messages.js';

/**
 * Builds a message body to be signed in the Byzantine node's own name. It gets a valid signature when it is
 * sent.
 */
export function createOwnStatement<Body>(
  { self }: { readonly self: NodeId },
  statement: string,
  body: Body,
): Signed<Body> {
  return { signer: self, instance: serverInstanceName, statement, body, signature: null };
}

/**
 * Builds a signed message body in another node's name. The signature is invalid, because the Byzantine sender
 * lacks that node's key.
 */
export function createForgedStatement<Body>(signer: NodeId, statement: string, body: Body): Signed<Body> {
  return { signer, instance: serverInstanceName, statement, body, signature: new Uint8Array(8) };
}

export function randomDigest(random: RandomState): Digest {
  let digest = '';
  for (let i = 0; i < 8; i++) digest += nextUint32(random).toString(16).padStart(8, '0');
  return digest;
}
