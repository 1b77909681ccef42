import { sha256 } from '@noble/hashes/sha2.js';
import {
  CounterSchema,
  compareIds,
  equalBytes,
  maxCounter,
  type NodeId,
  nextCounter,
} from '@quorate/shared/core';
import { decodeValue, encodeValue, NodeIdSchema, RoomCodeSchema, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import { nodeIdOf } from '../../node/index.js';
import { type RoomDocument, RoomDocumentSchema } from './document.js';

/**
 * A schema for a byte array that copies its input, because a view would keep the whole incoming frame alive.
 */
const bytesUpTo = (maxBytes: number) =>
  v.pipe(
    v.instance(Uint8Array),
    v.maxLength(maxBytes),
    v.transform((bytes) => bytes.slice()),
  );
const bytesOf = (bytes: number) => v.pipe(bytesUpTo(bytes), v.minLength(bytes));

/**
 * A version of the room document as tabs exchange it. It contains two signed statements. The **charter**,
 * signed by the host, names the host and the co-hosts. The **document**, signed by one of them, is bound to
 * that exact charter. The signatures cover the transmitted bytes, so verification does not depend on how a
 * tab decodes them.
 */
export const SignedDocumentSchema = v.object({
  charter: bytesUpTo(4_096),
  charterSignature: bytesOf(64),
  /** The encoded document. At all its limits, a document is about half this size. */
  body: bytesUpTo(1024 * 1024),
  /** The public key that signed the document. */
  key: bytesOf(32),
  signature: bytesOf(64),
});
export type SignedDocument = v.InferOutput<typeof SignedDocumentSchema>;

export const maxCoHosts = 8;

const CharterSchema = v.object({
  code: RoomCodeSchema,
  version: v.pipe(CounterSchema, v.minValue(1)),
  /** The host's public key, which is the root of trust for the room. */
  key: bytesOf(32),
  coHosts: v.pipe(v.array(NodeIdSchema), v.maxLength(maxCoHosts)),
});
export type Charter = v.InferOutput<typeof CharterSchema>;

const BodySchema = v.object({
  /** The charter's digest, which prevents the document from being attached to another charter. */
  charter: bytesOf(32),
  document: RoomDocumentSchema,
});

export type RoomVersion = {
  readonly signed: SignedDocument;
  readonly charter: Charter;
  readonly document: RoomDocument;
  readonly signer: NodeId;
  /** The digest of the document's bytes, as a string. */
  readonly digest: string;
};

/** The identity that this tab signs document versions with. */
export type Signer = {
  readonly node: NodeId;
  /** The Ed25519 public key, 32 bytes. */
  readonly publicKey: Uint8Array<ArrayBuffer>;
  /** Calls `done`, possibly synchronously, with the signature, or with null if the browser failed to sign. */
  sign(bytes: Uint8Array, done: (signature: Uint8Array | null) => void): void;
};

/** Verifies a signature and calls `done`, possibly synchronously, with whether it is valid. */
export type Verify = (
  publicKey: Uint8Array,
  bytes: Uint8Array,
  signature: Uint8Array,
  done: (isValid: boolean) => void,
) => void;

type OnSigned = (version: RoomVersion | null) => void;

/**
 * Thrown when a document version fails validation. The message is sent back to the peer that sent the
 * version.
 */
export class InvalidVersionError extends Error {
  override readonly name = 'InvalidVersionError';
}

/**
 * Domain separation tags, which prevent a signature on one kind of statement from being used as another kind.
 */
const charterTag = new TextEncoder().encode('quorate room charter 1\n');
const documentTag = new TextEncoder().encode('quorate room document 1\n');

/**
 * Decodes a version and checks its format, its room and that its signer is authorised. Throws
 * `InvalidVersionError`. It does not verify the signatures; call `verifyVersion` for that.
 */
export function readVersion(signed: SignedDocument, code: string): RoomVersion {
  const charter = parsed(CharterSchema, signed.charter, 'charter');
  const body = parsed(BodySchema, signed.body, 'document');
  const { document } = body;
  const signer = nodeIdOf(signed.key);
  const host = nodeIdOf(charter.key);
  if (document.code !== code || charter.code !== code)
    throw new InvalidVersionError('it belongs to another room');
  if (document.host !== host) throw new InvalidVersionError('its charter belongs to another host');
  if (!equalBytes(body.charter, digestOf(signed.charter)))
    throw new InvalidVersionError('it is bound to another charter');
  if (signer !== host && !charter.coHosts.includes(signer))
    throw new InvalidVersionError('its signer is neither the host nor a co-host');
  if (document.ended && signer !== host) throw new InvalidVersionError('only the host can end a room');
  if (document.removed.includes(host)) throw new InvalidVersionError('it removes the host');
  return { signed, charter, document, signer, digest: digestOf(signed.body).join() };
}

/** Verifies the host's signature on the charter and the signer's signature on the document. */
export function verifyVersion(
  { signed, charter }: RoomVersion,
  verify: Verify,
  done: (isValid: boolean) => void,
): void {
  verify(charter.key, tagged(charterTag, signed.charter), signed.charterSignature, (isValid) => {
    if (!isValid) return done(false);
    verify(signed.key, tagged(documentTag, signed.body), signed.signature, done);
  });
}

/** Signs a room's first version as its host. Calls `done` with null if signing fails. */
export function signFirstVersion(signer: Signer, document: RoomDocument, done: OnSigned): void {
  const charter = { code: document.code, version: 1, key: signer.publicKey, coHosts: [] };
  signAll(signer, charter, document, done);
}

/**
 * Signs the version that follows `base`, and calls `done` with null if signing fails. Changing `coHosts`
 * requires a new charter, which only the host can sign.
 */
export function signNext(
  signer: Signer,
  base: RoomVersion,
  document: RoomDocument,
  coHosts: readonly NodeId[],
  done: OnSigned,
): void {
  const isSame =
    coHosts.length === base.charter.coHosts.length &&
    coHosts.every((id, i) => id === base.charter.coHosts[i]);
  // A co-host can sign any version number. If numbers get too high, the host restarts them under a new
  // charter.
  const mustRenumber = document.version > maxCounter / 2 && signer.node === document.host;
  if (isSame && !mustRenumber) return signDocument(signer, base.signed, document, done);
  const version = nextCounter(base.charter.version);
  const first = mustRenumber ? { ...document, version: 1 } : document;
  signAll(signer, { ...base.charter, version, coHosts: [...coHosts] }, first, done);
}

/**
 * Orders the versions of one host. Returns a positive number if `a` takes precedence over `b`, and 0 only for
 * identical versions. An ended room wins first, then the newer charter, then the higher version number.
 * Between concurrent versions the host's wins, then that of the higher signer id.
 */
export function compareVersions(a: RoomVersion, b: RoomVersion): number {
  return (
    Number(a.document.ended) - Number(b.document.ended) ||
    a.charter.version - b.charter.version ||
    a.document.version - b.document.version ||
    Number(a.signer === a.document.host) - Number(b.signer === b.document.host) ||
    compareIds(a.signer, b.signer) ||
    a.document.changedAtMs - b.document.changedAtMs ||
    compareIds(a.digest, b.digest)
  );
}

/** Returns the SHA-256 digest of the bytes. Works without WebCrypto. */
export function digestOf(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return sha256(bytes).slice();
}

type SignedCharter = Pick<SignedDocument, 'charter' | 'charterSignature'>;

function signAll(signer: Signer, charter: Charter, document: RoomDocument, done: OnSigned): void {
  const bytes = encodeValue(charter);
  signer.sign(tagged(charterTag, bytes), (signature) => {
    if (signature === null) return done(null);
    signDocument(signer, { charter: bytes, charterSignature: signature.slice() }, document, done);
  });
}

function signDocument(
  signer: Signer,
  { charter, charterSignature }: SignedCharter,
  document: RoomDocument,
  done: OnSigned,
): void {
  const body = encodeValue({ charter: digestOf(charter), document });
  signer.sign(tagged(documentTag, body), (signature) => {
    if (signature === null) return done(null);
    const signed = { charter, charterSignature, body, key: signer.publicKey, signature: signature.slice() };
    done(readVersion(signed, document.code));
  });
}

function parsed<Schema extends v.GenericSchema>(
  schema: Schema,
  bytes: Uint8Array,
  what: string,
): v.InferOutput<Schema> {
  const result = v.safeParse(schema, decoded(bytes, what));
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw new InvalidVersionError(`its ${what} is malformed: ${v.getDotPath(issue) ?? ''}: ${issue.message}`);
}

function decoded(bytes: Uint8Array, what: string): unknown {
  try {
    return decodeValue(bytes);
  } catch (error) {
    if (error instanceof WireError)
      throw new InvalidVersionError(`its ${what} cannot be decoded: ${error.message}`);
    throw error;
  }
}

function tagged(tag: Uint8Array, bytes: Uint8Array): Uint8Array {
  const all = new Uint8Array(tag.length + bytes.length);
  all.set(tag);
  all.set(bytes, tag.length);
  return all;
}
