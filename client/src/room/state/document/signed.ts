import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { CounterSchema, equalBytes, type NodeId } from '@quorate/protocols/core';
import { decodeValue, WireError } from '@quorate/protocols/encoding';
import {
  AppointmentsSchema,
  comparePolicies,
  findPolicyProblem,
  getPolicySignatures,
  NodeIdSchema,
  RoomCodeSchema,
  type RoomPolicy,
  signalingLimits,
} from '@quorate/runtime/wire';
import * as v from 'valibot';
import { QuorateError } from '../../../api/error.js';
import { findGroupOf } from '../../../api/seating.js';
import type { SignatureVerifier } from '../../../net/index.js';
import { deriveNodeId } from '../../../node/index.js';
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
 * - The co-host list names the co-hosts, and is signed by the host. Without a teacher, co-hosts can extend it.
 * - The document refers to that list, and is signed by the host or a co-host.
 *
 * The second signature covers the document's `RoomPolicy`, which contains the digest of the transmitted bytes.
 */
export const SignedDocumentSchema = v.object({
  coHostList: bytesUpTo(4_096),
  coHostListSignature: bytesOf(64),
  /** The encoded room document. The largest that a correct tab signs is below 768 KiB. */
  body: bytesUpTo(1024 * 1024),
  /** The public key that signed the document. */
  key: bytesOf(32),
  signature: bytesOf(64),
});
export type SignedDocument = v.InferOutput<typeof SignedDocumentSchema>;

/** Bytes with one signature: a version of a group's document, or a member's record. */
export const SignedBodySchema = v.pick(SignedDocumentSchema, ['body', 'key', 'signature']);
export type SignedBody = v.InferOutput<typeof SignedBodySchema>;

export const { maxCoHosts } = signalingLimits;

const CoHostListSchema = v.object({
  code: RoomCodeSchema,
  version: v.pipe(CounterSchema, v.minValue(1)),
  /** The host's public key, which is the root of trust for the room. */
  key: bytesOf(32),
  coHosts: v.pipe(v.array(NodeIdSchema), v.maxLength(maxCoHosts)),
  appointments: AppointmentsSchema,
});
export type CoHostList = v.InferOutput<typeof CoHostListSchema>;

const BodySchema = v.object({
  /** The digest of the co-host list. It prevents the document from being combined with another list. */
  coHostList: bytesOf(32),
  document: RoomDocumentSchema,
});

export type RoomDocumentVersion = {
  readonly signed: SignedDocument;
  readonly coHostList: CoHostList;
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

/**
 * Thrown when a document version fails validation. The message is sent back to the peer that sent the
 * version.
 */
export class InvalidDocumentVersionError extends Error {
  override readonly name = 'InvalidDocumentVersionError';
}

/** Extracts the policy, without its signature, from the parts of a version. */
export function extractPolicy(
  { coHostListSignature, body, key }: Omit<SignedDocument, 'signature'>,
  coHostList: CoHostList,
  { code, host, version, changedAtMs, ended, admission, removed }: RoomDocument,
): Omit<RoomPolicy, 'signature'> {
  return {
    code,
    host,
    coHostList: {
      version: coHostList.version,
      key: bytesToHex(coHostList.key),
      coHosts: coHostList.coHosts,
      ...(coHostList.appointments && { appointments: coHostList.appointments }),
      signature: bytesToHex(coHostListSignature),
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
  const coHostList = parsePart(CoHostListSchema, signed.coHostList, 'co-host list');
  const body = parsePart(BodySchema, signed.body, 'document');
  const { document } = body;
  if (document.code !== code || coHostList.code !== code)
    throw new InvalidDocumentVersionError('it belongs to another room');
  if (!equalBytes(body.coHostList, sha256(signed.coHostList)))
    throw new InvalidDocumentVersionError('it is bound to another co-host list');
  if (hasPrivilegedSpare(document, coHostList.coHosts))
    throw new InvalidDocumentVersionError('a spare node has a seat or a role');
  const policy = { ...extractPolicy(signed, coHostList, document), signature: bytesToHex(signed.signature) };
  const problem = findPolicyProblem(policy);
  if (problem !== null) throw new InvalidDocumentVersionError(problem);
  return { signed, coHostList, document, policy, signer: deriveNodeId(signed.key), digest: policy.digest };
}

/** Returns whether a spare node has a seat or a role, which no valid document allows. */
export function hasPrivilegedSpare(
  { host, spares, groupWork }: RoomDocument,
  coHosts: readonly NodeId[],
): boolean {
  return spares.some(
    ({ node }) => [host, ...coHosts].includes(node) || findGroupOf(groupWork?.groups ?? [], node),
  );
}

/**
 * Returns whether co-hosts may appoint others, as in a room without a teacher. A co-host can sign any document, so the
 * document decides only while there is no co-host.
 */
export function isListExtensible({ coHostList, document }: RoomDocumentVersion): boolean {
  return coHostList.coHosts.length === 0
    ? document.groupWork?.includesHost === true
    : coHostList.appointments !== undefined;
}

/** Verifies the signatures on a version's co-host list, and the signer's on the document. */
export function verifyDocumentSignatures(
  { policy }: Pick<RoomDocumentVersion, 'policy'>,
  verify: SignatureVerifier,
  done: (isValid: boolean) => void,
): void {
  const verifyAll = ([first, ...rest] = getPolicySignatures(policy)): void =>
    first ? verify(...first, (isValid) => (isValid ? verifyAll(rest) : done(false))) : done(true);
  verifyAll();
}

/**
 * Orders two versions of a room's document. Returns a positive number if `a` takes precedence, and 0 only if
 * they are identical.
 */
export function compareDocumentVersions(a: RoomDocumentVersion, b: RoomDocumentVersion): number {
  return comparePolicies(a.policy, b.policy);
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

/** Returns the result of `decode`, or logs its `InvalidDocumentVersionError` and returns null. */
export function decodeOrWarn<Decoded>(what: string, decode: () => Decoded): Decoded | null {
  try {
    return decode();
  } catch (error) {
    if (!(error instanceof InvalidDocumentVersionError)) throw error;
    console.warn(`${what} is invalid: ${error.message}`);
    return null;
  }
}

export function createSigningError(): QuorateError {
  return new QuorateError('internal', 'The change could not be signed. If this continues, reload this tab.');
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
