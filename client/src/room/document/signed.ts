import { sha256 } from '@noble/hashes/sha2.js';
import {
  CounterSchema,
  compareIds,
  counterMax,
  equalBytes,
  type NodeId,
  nextCounter,
} from '@quorate/shared/core';
import { decodeValue, encodeValue, NodeIdSchema, RoomCodeSchema, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import { nodeIdOf } from '../../node/index.js';
import { type RoomDocument, RoomDocumentSchema } from './document.js';

/** Bytes with a buffer of their own: a view would keep the whole frame that they came in. */
const bytesUpTo = (bytesMax: number) =>
  v.pipe(
    v.instance(Uint8Array),
    v.maxLength(bytesMax),
    v.transform((bytes) => bytes.slice()),
  );
const bytesOf = (bytes: number) => v.pipe(bytesUpTo(bytes), v.minLength(bytes));

/**
 * A version of the room document as tabs pass it on. Two statements stand in it: the **charter**, signed by the host's key,
 * says who the host is and whom it has made co-host; the **document**, signed by one of those, stands on that very charter.
 * The signatures are of the bytes that travel, so every tab checks what the signer wrote, not what it reads into it.
 */
export const SignedDocumentSchema = v.object({
  charter: bytesUpTo(4_096),
  charterSignature: bytesOf(64),
  /** A document at all its bounds is about half of this. */
  body: bytesUpTo(1024 * 1024),
  /** The key that has signed the document. */
  key: bytesOf(32),
  signature: bytesOf(64),
});
export type SignedDocument = v.InferOutput<typeof SignedDocumentSchema>;

export const coHostsMax = 8;

const CharterSchema = v.object({
  code: RoomCodeSchema,
  version: v.pipe(CounterSchema, v.minValue(1)),
  /** The host's public key, on which everything that this tab believes of the room rests. */
  key: bytesOf(32),
  coHosts: v.pipe(v.array(NodeIdSchema), v.maxLength(coHostsMax)),
});
export type Charter = v.InferOutput<typeof CharterSchema>;

const BodySchema = v.object({
  /** The charter's digest: no document can be moved onto another charter. */
  charter: bytesOf(32),
  document: RoomDocumentSchema,
});

export type RoomVersion = {
  readonly signed: SignedDocument;
  readonly charter: Charter;
  readonly document: RoomDocument;
  readonly signer: NodeId;
  /** The digest of the document's bytes, as text. */
  readonly digest: string;
};

/** The identity that signs for this tab. */
export type Signer = {
  readonly node: NodeId;
  /** Ed25519, 32 bytes. */
  readonly publicKey: Uint8Array<ArrayBuffer>;
  /** Answers later, perhaps at once; null where the browser has failed to sign. */
  sign(bytes: Uint8Array, done: (signature: Uint8Array | null) => void): void;
};

/** Says, later or at once, whether this key has signed these bytes. */
export type Verify = (
  publicKey: Uint8Array,
  bytes: Uint8Array,
  signature: Uint8Array,
  done: (holds: boolean) => void,
) => void;

type Signed = (version: RoomVersion | null) => void;

/** Why a version is not believed; the message says it to its sender. */
export class ForgedError extends Error {
  override readonly name = 'ForgedError';
}

/** Each kind of statement begins with a tag of its own, so that a signature of one kind can't pass for another. */
const charterTag = new TextEncoder().encode('quorate room charter 1\n');
const documentTag = new TextEncoder().encode('quorate room document 1\n');

/**
 * Reads a version, and checks all that needs no signature: form, room, and that its signer may sign it. Throws `ForgedError`.
 * It proves nothing yet: `verifyVersion` does.
 */
export function readVersion(signed: SignedDocument, code: string): RoomVersion {
  const charter = parsed(CharterSchema, signed.charter, 'charter');
  const body = parsed(BodySchema, signed.body, 'document');
  const { document } = body;
  const signer = nodeIdOf(signed.key);
  const host = nodeIdOf(charter.key);
  if (document.code !== code || charter.code !== code) throw new ForgedError('it is another room’s');
  if (document.host !== host) throw new ForgedError('its charter is another host’s');
  if (!equalBytes(body.charter, digestOf(signed.charter)))
    throw new ForgedError('it stands on another charter');
  if (signer !== host && !charter.coHosts.includes(signer))
    throw new ForgedError('its signer is neither the host nor a co-host');
  if (document.ended && signer !== host) throw new ForgedError('only the host ends a room');
  if (document.removed.includes(host)) throw new ForgedError('it removes the host');
  return { signed, charter, document, signer, digest: digestOf(signed.body).join() };
}

/** Whether both signatures hold: the host's under the charter, the signer's under the document. */
export function verifyVersion(
  { signed, charter }: RoomVersion,
  verify: Verify,
  done: (holds: boolean) => void,
): void {
  verify(charter.key, tagged(charterTag, signed.charter), signed.charterSignature, (holds) => {
    if (!holds) return done(false);
    verify(signed.key, tagged(documentTag, signed.body), signed.signature, done);
  });
}

/** The first version of a room, by its host; null where it could not be signed. */
export function foundRoom(signer: Signer, document: RoomDocument, done: Signed): void {
  const charter = { code: document.code, version: 1, key: signer.publicKey, coHosts: [] };
  signAll(signer, charter, document, done);
}

/**
 * The next version after `base`, signed; null where it could not be. Other `coHosts` than before take a new charter, which only the
 * host signs.
 */
export function signNext(
  signer: Signer,
  base: RoomVersion,
  document: RoomDocument,
  coHosts: readonly NodeId[],
  done: Signed,
): void {
  const isSame =
    coHosts.length === base.charter.coHosts.length &&
    coHosts.every((id, i) => id === base.charter.coHosts[i]);
  // A co-host can sign any version number. The host then starts the numbers again, under a new charter.
  const mustRenumber = document.version > counterMax / 2 && signer.node === document.host;
  if (isSame && !mustRenumber) return signDocument(signer, base.signed, document, done);
  const version = nextCounter(base.charter.version);
  const first = mustRenumber ? { ...document, version: 1 } : document;
  signAll(signer, { ...base.charter, version, coHosts: [...coHosts] }, first, done);
}

/**
 * A total order on the versions of one host: above 0 when `a` goes before `b` in force, 0 only for the very same version. The
 * end of a room is last; a newer charter beats whatever was signed under an older one; then the version's number counts; and
 * of two made at the same time the host's, then the one of the higher key.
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

/** SHA-256, also where there is no WebCrypto. */
export function digestOf(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return sha256(bytes).slice();
}

type SignedCharter = Pick<SignedDocument, 'charter' | 'charterSignature'>;

function signAll(signer: Signer, charter: Charter, document: RoomDocument, done: Signed): void {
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
  done: Signed,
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
  throw new ForgedError(`its ${what} is malformed: ${v.getDotPath(issue) ?? ''}: ${issue.message}`);
}

function decoded(bytes: Uint8Array, what: string): unknown {
  try {
    return decodeValue(bytes);
  } catch (error) {
    if (error instanceof WireError) throw new ForgedError(`its ${what} can’t be read: ${error.message}`);
    throw error;
  }
}

function tagged(tag: Uint8Array, bytes: Uint8Array): Uint8Array {
  const all = new Uint8Array(tag.length + bytes.length);
  all.set(tag);
  all.set(bytes, tag.length);
  return all;
}
