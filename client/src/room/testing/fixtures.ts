import { sha512 } from '@noble/hashes/sha2.js';
import { nodeIdOf } from '../../node/index.js';
import { applyChange, type DocumentChange } from '../document/changes.js';
import { createDocument } from '../document/document.js';
import {
  type RoomVersion,
  type Signer,
  signFirstVersion,
  signNext,
  type Verify,
} from '../document/signed.js';

/*
 * Test fixtures for a room and its signers. A signature is just a hash of the key and the bytes, so signing
 * is cheap and synchronous.
 */

export const testRoomCode = 'maple-otter-42';

let signerCount = 0;

/** Creates a signer with a unique key. */
export function createSigner(): Signer {
  signerCount += 1;
  const publicKey = sha512(Uint8Array.of(signerCount)).slice(0, 32);
  return {
    node: nodeIdOf(publicKey),
    publicKey,
    sign: (bytes, done) => done(fakeSignature(publicKey, bytes)),
  };
}

export function fakeSignature(publicKey: Uint8Array, bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return sha512(new Uint8Array([...publicKey, ...bytes])).slice();
}

export const verify: Verify = (publicKey, bytes, signature, done) => {
  const expected = fakeSignature(publicKey, bytes);
  done(signature.length === expected.length && expected.every((byte, i) => byte === signature[i]));
};

export function openTestRoom(host: Signer): RoomVersion {
  return signSync((done) => signFirstVersion(host, createDocument(testRoomCode, host.node, 1_000), done));
}

/** Applies `change` to `base` and signs the result as `signer`, without checking permissions. */
export function signChange(
  base: RoomVersion,
  signer: Signer,
  change: DocumentChange,
  atMs = 2_000,
): RoomVersion {
  const { document, coHosts } = applyChange(base, change, signer.node, atMs);
  return signSync((done) => signNext(signer, base, document, coHosts, done));
}

/** Runs a signing operation that completes synchronously and returns the signed version. */
export function signSync(sign: (done: (version: RoomVersion | null) => void) => void): RoomVersion {
  let signed: RoomVersion | null = null;
  sign((version) => {
    signed = version;
  });
  if (signed === null) throw new Error('the signer did not complete synchronously');
  return signed;
}
