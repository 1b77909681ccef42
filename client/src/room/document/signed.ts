import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import {
  CounterSchema,
  compareIds,
  equalBytes,
  maxCounter,
  type NodeId,
  nextCounterValue,
} from '@quorate/shared/core';
import { decodeValue, encodeValue, NodeIdSchema, RoomCodeSchema, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import { deriveNodeId } from '../../node/index.js';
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
 * A signed version of the room document, as tabs exchange it. It has two parts:
 *
 * - The charter lists the host and co-hosts, and is signed by the host.
 * - The document refers to that charter, and is signed by the host or a co-host.
 *
 * The signatures cover the transmitted bytes, so verification does not depend on how a tab decodes them.
 */
export const SignedDocumentSchema = v.object({
  charter: bytesUpTo(4_096),
  charterSignature: bytesOf(64),
  /** The encoded room document. The largest valid document is about half of this size limit. */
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
export type HostSignedCoHostList = v.InferOutput<typeof CharterSchema>;

const BodySchema = v.object({
  /**
   * The digest of the charter, which is the host-signed list of co-hosts. It prevents the document from being
   * combined with another charter.
   */
  charter: bytesOf(32),
  document: v.pipe(v.unknown(), v.transform(upgradeDocument), RoomDocumentSchema),
});

const LegacyDocumentSchema = v.looseObject({
  pace: v.number(),
  runs: v.array(v.looseObject({ pace: v.number() })),
});

/**
 * Converts a document that Quorate 1.0 signed, in which `speed` is named `pace` and groups' runs are
 * listed. Those runs are stopped. Returns any other value
 * unchanged. Tabs store and forward the signed bytes, so the old name remains until the room's next change.
 */
function upgradeDocument(document: unknown): unknown {
  if (!v.is(LegacyDocumentSchema, document)) return document;
  return {
    ...document,
    speed: document.pace,
    runs: document.runs.map((run) => ({
      ...run,
      speed: run.pace,
      ...(run['group'] ? { running: false } : {}),
    })),
  };
}

export type RoomDocumentVersion = {
  readonly signed: SignedDocument;
  readonly charter: HostSignedCoHostList;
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
export type SignatureVerifier = (
  publicKey: Uint8Array,
  bytes: Uint8Array,
  signature: Uint8Array,
  done: (isValid: boolean) => void,
) => void;

type OnSigned = (version: RoomDocumentVersion | null) => void;

/**
 * Thrown when a document version fails validation. The message is sent back to the peer that sent the
 * version.
 */
export class InvalidDocumentVersionError extends Error {
  override readonly name = 'InvalidDocumentVersionError';
}

/**
 * Domain separation tags, which prevent a signature on one kind of statement from being used as another kind.
 */
const charterTag = new TextEncoder().encode('quorate room charter 1\n');
const documentTag = new TextEncoder().encode('quorate room document 1\n');

/**
 * Decodes a version and checks its format, its room and that its signer is authorised. Throws
 * `InvalidDocumentVersionError`. It does not verify the signatures; call `verifyDocumentSignatures` for that.
 */
export function decodeDocumentVersion(signed: SignedDocument, code: string): RoomDocumentVersion {
  const charter = parsePart(CharterSchema, signed.charter, 'charter');
  const body = parsePart(BodySchema, signed.body, 'document');
  const { document } = body;
  const signer = deriveNodeId(signed.key);
  const host = deriveNodeId(charter.key);
  if (document.code !== code || charter.code !== code)
    throw new InvalidDocumentVersionError('it belongs to another room');
  if (document.host !== host) throw new InvalidDocumentVersionError('its charter belongs to another host');
  if (!equalBytes(body.charter, sha256(signed.charter)))
    throw new InvalidDocumentVersionError('it is bound to another charter');
  if (signer !== host && !charter.coHosts.includes(signer))
    throw new InvalidDocumentVersionError('its signer is neither the host nor a co-host');
  if (document.ended && signer !== host)
    throw new InvalidDocumentVersionError('only the host can end a room');
  if (document.removed.includes(host)) throw new InvalidDocumentVersionError('it removes the host');
  return { signed, charter, document, signer, digest: sha256(signed.body).join() };
}

/**
 * Verifies a document version's two signatures: the host's on the list of co-hosts (the charter), and the
 * signer's on the document.
 */
export function verifyDocumentSignatures(
  { signed, charter }: RoomDocumentVersion,
  verify: SignatureVerifier,
  done: (isValid: boolean) => void,
): void {
  verify(charter.key, concatBytes(charterTag, signed.charter), signed.charterSignature, (isValid) => {
    if (!isValid) return done(false);
    verify(signed.key, concatBytes(documentTag, signed.body), signed.signature, done);
  });
}

/** Signs a room's first version as its host. Calls `done` with null if signing fails. */
export function signFirstDocumentVersion(signer: Signer, document: RoomDocument, done: OnSigned): void {
  const charter = { code: document.code, version: 1, key: signer.publicKey, coHosts: [] };
  signAll(signer, charter, document, done);
}

/**
 * Signs the document version that follows `base`, and calls `done` with null if signing fails. Only the host
 * can change `coHosts`, because that list carries the host's signature.
 */
export function signNextDocumentVersion(
  signer: Signer,
  base: RoomDocumentVersion,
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
  const version = nextCounterValue(base.charter.version);
  const first = mustRenumber ? { ...document, version: 1 } : document;
  signAll(signer, { ...base.charter, version, coHosts: [...coHosts] }, first, done);
}

/**
 * Orders two versions of a room's document. Returns a positive number if `a` takes precedence, and 0 only if
 * they are identical.
 *
 * The criteria, in order: ending the room, a newer co-host list, a higher version number, being signed by the
 * host, and a higher signer id.
 */
export function compareDocumentVersions(a: RoomDocumentVersion, b: RoomDocumentVersion): number {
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

type SignedCharter = Pick<SignedDocument, 'charter' | 'charterSignature'>;

function signAll(
  signer: Signer,
  charter: HostSignedCoHostList,
  document: RoomDocument,
  done: OnSigned,
): void {
  const bytes = encodeValue(charter);
  signer.sign(concatBytes(charterTag, bytes), (signature) => {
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
  const body = encodeValue({ charter: sha256(charter), document });
  signer.sign(concatBytes(documentTag, body), (signature) => {
    if (signature === null) return done(null);
    const signed = { charter, charterSignature, body, key: signer.publicKey, signature: signature.slice() };
    done(decodeOwnVersion(signed, document.code));
  });
}

/**
 * Decodes a room document that this tab has just signed. If it is invalid, returns null instead of throwing,
 * because an exception would block all later changes.
 */
function decodeOwnVersion(signed: SignedDocument, code: string): RoomDocumentVersion | null {
  try {
    return decodeDocumentVersion(signed, code);
  } catch (error) {
    if (!(error instanceof InvalidDocumentVersionError)) throw error;
    console.warn(`The changed room document is invalid: ${error.message}`);
    return null;
  }
}

/** Decodes and validates one signed part of a version. Throws `InvalidDocumentVersionError`. */
export function parsePart<Schema extends v.GenericSchema>(
  schema: Schema,
  bytes: Uint8Array,
  what: string,
): v.InferOutput<Schema> {
  const result = v.safeParse(schema, decodePart(bytes, what), { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw new InvalidDocumentVersionError(
    `its ${what} is malformed: ${v.getDotPath(issue) ?? ''}: ${issue.message}`,
  );
}

function decodePart(bytes: Uint8Array, what: string): unknown {
  try {
    return decodeValue(bytes);
  } catch (error) {
    if (error instanceof WireError)
      throw new InvalidDocumentVersionError(`its ${what} cannot be decoded: ${error.message}`);
    throw error;
  }
}
