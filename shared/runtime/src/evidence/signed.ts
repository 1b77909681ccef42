import { hexToBytes } from '@noble/hashes/utils.js';
import type { AnyProtocolManifest, NodeId, RunId, Signed } from '@quorate/protocols/core';
import { encodeCanonical, tryDecodeValue } from '@quorate/protocols/encoding';
import type { SignedBytes, TraceEventBody } from '../trace/index.js';

/**
 * One of two conflicting signed statements that prove equivocation: its signed bytes, its signature, the node
 * that delivered it, and its decoded contents.
 */
export type DecodedStatement = {
  readonly bytes: Uint8Array;
  readonly signature: Uint8Array;
  readonly from: NodeId;
  readonly decoded: Signed<unknown>;
};

/**
 * Two conflicting statements whose signatures have not been verified yet. Verify them with `publicKey`, whose
 * hash must be the signer's id.
 */
export type UnverifiedEvidence = {
  readonly signer: NodeId;
  readonly slot: string;
  readonly publicKey: Uint8Array;
  readonly statements: readonly [DecodedStatement, DecodedStatement];
};

/** The room and run to which evidence must belong. Statements from another room or run do not count. */
export type EvidenceScope = {
  readonly room: string;
  readonly run: RunId;
  readonly protocol: AnyProtocolManifest;
  readonly voters: readonly NodeId[];
};

/**
 * Decodes another node's untrusted evidence of equivocation, which consists of two signed statements. Returns
 * null unless they conflict. It does not verify their signatures.
 */
export function parseEvidence(
  event: Extract<TraceEventBody, { type: 'evidence' }>,
  scope: EvidenceScope,
): UnverifiedEvidence | null {
  const { signer, slot, publicKey } = event;
  const [first, second] = event.statements.map((each) => read(each, signer, slot, scope));
  if (first === undefined || second === undefined || first === null || second === null) return null;
  if (first.what === second.what) return null;
  return {
    signer,
    slot,
    publicKey: hexToBytes(publicKey),
    statements: [first.statement, second.statement],
  };
}

function read(
  { bytes: hex, signature, from }: SignedBytes,
  signer: NodeId,
  slot: string,
  { room, run, protocol, voters }: EvidenceScope,
): { readonly what: string; readonly statement: DecodedStatement } | null {
  const bytes = hexToBytes(hex);
  const decoded = decodeStatement(bytes, room, run);
  if (decoded === null || decoded.signer !== signer) return null;
  const said = protocol.signed?.claimOf?.(decoded, voters) ?? null;
  if (said === null || said.slot !== slot) return null;
  return { what: said.what, statement: { bytes, signature: hexToBytes(signature), from, decoded } };
}

/** Returns the bytes that a signature covers: the room, run, instance, signer, statement type and body. */
export function encodeStatement(room: string, run: RunId, part: Signed<unknown>): Uint8Array {
  return encodeCanonical([room, run, part.instance, part.signer, part.statement, part.body]);
}

/**
 * Decodes bytes from `encodeStatement`. Returns null if they are malformed or belong to another room or run.
 * The result has no signature.
 */
export function decodeStatement(bytes: Uint8Array, room: string, run: RunId): Signed<unknown> | null {
  const fields = tryDecodeValue(bytes);
  if (!Array.isArray(fields) || fields.length !== 6) return null;
  const [inRoom, inRun, instance, signer, statement, body]: unknown[] = fields;
  if (inRoom !== room || inRun !== run) return null;
  if (typeof instance !== 'string' || typeof signer !== 'string' || typeof statement !== 'string')
    return null;
  return { signer, instance, statement, body, signature: null };
}
