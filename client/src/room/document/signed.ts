import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { CounterSchema, equalBytes, maxCounter, type NodeId, nextCounterValue } from '@quorate/shared/core';
import {
  comparePolicies,
  decodeValue,
  encodeCharter,
  encodePolicy,
  encodeValue,
  findPolicyProblem,
  getPolicySignatures,
  NodeIdSchema,
  RoomCodeSchema,
  type RoomPolicy,
  signalingLimits,
  WireError,
} from '@quorate/shared/wire';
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
 * The second signature covers the document's `RoomPolicy`, which contains the digest of the transmitted bytes.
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

export const { maxCoHosts } = signalingLimits;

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
  document: RoomDocumentSchema,
});

export type RoomDocumentVersion = {
  readonly signed: SignedDocument;
  readonly charter: HostSignedCoHostList;
  readonly document: RoomDocument;
  readonly policy: RoomPolicy;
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

/** Extracts the policy, without its signature, from the parts of a version. */
export function extractPolicy(
  { charterSignature, body, key }: Omit<SignedDocument, 'signature'>,
  charter: HostSignedCoHostList,
  { code, host, version, changedAtMs, ended, admission, removed }: RoomDocument,
): Omit<RoomPolicy, 'signature'> {
  return {
    code,
    host,
    charter: {
      version: charter.version,
      key: bytesToHex(charter.key),
      coHosts: charter.coHosts,
      signature: bytesToHex(charterSignature),
    },
    version,
    changedAtMs,
    ended,
    admission,
    removed,
    digest: bytesToHex(sha256(body)),
    key: bytesToHex(key),
  };
}

/**
 * Decodes a version and checks its format, its room and that its signer is authorised. Throws
 * `InvalidDocumentVersionError`. It does not verify the signatures; call `verifyDocumentSignatures` for that.
 */
export function decodeDocumentVersion(signed: SignedDocument, code: string): RoomDocumentVersion {
  const charter = parsePart(CharterSchema, signed.charter, 'charter');
  const body = parsePart(BodySchema, signed.body, 'document');
  const { document } = body;
  if (document.code !== code || charter.code !== code)
    throw new InvalidDocumentVersionError('it belongs to another room');
  if (!equalBytes(body.charter, sha256(signed.charter)))
    throw new InvalidDocumentVersionError('it is bound to another charter');
  const policy = { ...extractPolicy(signed, charter, document), signature: bytesToHex(signed.signature) };
  const problem = findPolicyProblem(policy);
  if (problem !== null) throw new InvalidDocumentVersionError(problem);
  return { signed, charter, document, policy, signer: deriveNodeId(signed.key), digest: policy.digest };
}

/**
 * Verifies a document version's two signatures: the host's on the list of co-hosts (the charter), and the
 * signer's on the document.
 */
export function verifyDocumentSignatures(
  { policy }: Pick<RoomDocumentVersion, 'policy'>,
  verify: SignatureVerifier,
  done: (isValid: boolean) => void,
): void {
  const [ofCharter, ofPolicy] = getPolicySignatures(policy);
  verify(...ofCharter, (isValid) => (isValid ? verify(...ofPolicy, done) : done(false)));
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
  if (isSame && !mustRenumber) return signDocument(signer, base.charter, base.signed, document, done);
  const version = nextCounterValue(base.charter.version);
  const first = mustRenumber ? { ...document, version: 1 } : document;
  signAll(signer, { ...base.charter, version, coHosts: [...coHosts] }, first, done);
}

/**
 * Orders two versions of a room's document. Returns a positive number if `a` takes precedence, and 0 only if
 * they are identical.
 */
export function compareDocumentVersions(a: RoomDocumentVersion, b: RoomDocumentVersion): number {
  return comparePolicies(a.policy, b.policy);
}

type SignedCharter = Pick<SignedDocument, 'charter' | 'charterSignature'>;

function signAll(
  signer: Signer,
  charter: HostSignedCoHostList,
  document: RoomDocument,
  done: OnSigned,
): void {
  const bytes = encodeValue(charter);
  signer.sign(encodeCharter(charter.code, charter), (signature) => {
    if (signature === null) return done(null);
    signDocument(signer, charter, { charter: bytes, charterSignature: signature.slice() }, document, done);
  });
}

function signDocument(
  signer: Signer,
  coHostList: HostSignedCoHostList,
  { charter, charterSignature }: SignedCharter,
  document: RoomDocument,
  done: OnSigned,
): void {
  const body = encodeValue({ charter: sha256(charter), document });
  const parts = { charter, charterSignature, body, key: signer.publicKey };
  signer.sign(encodePolicy(extractPolicy(parts, coHostList, document)), (signature) => {
    if (signature === null) return done(null);
    done(decodeOwnVersion({ ...parts, signature: signature.slice() }, document.code));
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
