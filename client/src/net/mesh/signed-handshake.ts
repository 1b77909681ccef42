import { concatBytes } from '@noble/hashes/utils.js';
import { equalBytes } from '@quorate/protocols/core';
import { decodeValue, encodeValue, WireError } from '@quorate/protocols/encoding';
import * as v from 'valibot';
import type { AuthFailureReason } from '../types.js';
import { LINK_PROTOCOL_VERSION } from './link-messages.js';

/**
 * The data that one side of a connection signs to prove its identity:
 * - the signer and the verifier, which prevents reflection attacks;
 * - both nonces, both keys and the room, which prevents replay on another connection;
 * - both certificate fingerprints as the signer sees them, which exposes a man in the middle.
 */
export type SignedHandshakeData = {
  readonly room: string;
  readonly signer: HandshakeParty;
  readonly verifier: HandshakeParty;
};

/** The identity of one end of a link, as it appears in a signed handshake statement. */
export type HandshakeParty = {
  readonly id: string;
  /** The Ed25519 public key, 32 bytes. */
  readonly key: Uint8Array;
  /** A random 32-byte nonce generated for this link. */
  readonly nonce: Uint8Array;
  /** The SHA-256 fingerprint (32 bytes) of this end's certificate, as seen by the signer. */
  readonly fingerprint: Uint8Array;
};

/**
 * A domain separation tag, which prevents a signature on one kind of statement from being used as another
 * kind.
 */
const TAG = new TextEncoder().encode('quorate link proof 1\n');

const bytes = v.pipe(v.instance(Uint8Array), v.length(32));
const PartySchema = v.strictTuple([v.string(), bytes, bytes, bytes]);
const StatementSchema = v.strictTuple([
  v.literal(LINK_PROTOCOL_VERSION),
  v.string(),
  PartySchema,
  PartySchema,
]);

/** Encodes a statement as the bytes to sign. Different statements always have different encodings. */
export function encodeSignedHandshakeData({
  room,
  signer,
  verifier,
}: SignedHandshakeData): Uint8Array<ArrayBuffer> {
  const content = encodeValue([LINK_PROTOCOL_VERSION, room, partyTuple(signer), partyTuple(verifier)]);
  return concatBytes(TAG, content);
}

/** Decodes the data that a peer signed in the handshake. Returns null if the bytes are malformed. */
export function decodeSignedHandshakeData(encoded: Uint8Array): SignedHandshakeData | null {
  if (!equalBytes(encoded.subarray(0, TAG.length), TAG)) return null;
  const result = v.safeParse(StatementSchema, tryDecode(encoded.subarray(TAG.length)), { abortEarly: true });
  if (!result.success) return null;
  const [, room, signer, verifier] = result.output;
  return { room, signer: partyOf(signer), verifier: partyOf(verifier) };
}

/**
 * Checks that the handshake data signed by the peer matches what this side expects. Returns the problem, or
 * null if it matches. A difference in the certificate fingerprints alone is reported as a man in the middle.
 */
export function checkSignedHandshakeData(
  expected: SignedHandshakeData,
  encoded: Uint8Array,
): AuthFailureReason | null {
  if (equalBytes(encoded, encodeSignedHandshakeData(expected))) return null;
  const given = decodeSignedHandshakeData(encoded);
  if (given === null) return 'proof-invalid';
  const isForThisLink =
    given.room === expected.room &&
    isSameParty(given.signer, expected.signer) &&
    isSameParty(given.verifier, expected.verifier);
  if (!isForThisLink) return 'proof-replayed';
  const isSameConnection =
    equalBytes(given.signer.fingerprint, expected.signer.fingerprint) &&
    equalBytes(given.verifier.fingerprint, expected.verifier.fingerprint);
  // If the fingerprints match too, the content is right but its encoding is not canonical.
  return isSameConnection ? 'proof-invalid' : 'fingerprint-swapped';
}

function isSameParty(a: HandshakeParty, b: HandshakeParty): boolean {
  return a.id === b.id && equalBytes(a.key, b.key) && equalBytes(a.nonce, b.nonce);
}

function partyTuple({ id, key, nonce, fingerprint }: HandshakeParty): readonly unknown[] {
  return [id, key, nonce, fingerprint];
}

function partyOf([id, key, nonce, fingerprint]: v.InferOutput<typeof PartySchema>): HandshakeParty {
  return { id, key, nonce, fingerprint };
}

function tryDecode(encoded: Uint8Array): unknown {
  try {
    return decodeValue(encoded);
  } catch (error) {
    if (error instanceof WireError) return null;
    throw error;
  }
}
