import type { RunId, Signed } from '@quorate/protocols/core';
import { decodeValue, encodeCanonical, WireError } from '@quorate/protocols/encoding';

/** Returns the bytes that a signature covers: the room, run, instance, signer, statement type and body. */
export function encodeStatement(room: string, run: RunId, part: Signed<unknown>): Uint8Array {
  return encodeCanonical([room, run, part.instance, part.signer, part.statement, part.body]);
}

/**
 * Decodes bytes from `encodeStatement`. Returns null if they are malformed or belong to another room or run.
 * The result has no signature.
 */
export function decodeStatement(bytes: Uint8Array, room: string, run: RunId): Signed<unknown> | null {
  const fields = tryDecode(bytes);
  if (!Array.isArray(fields) || fields.length !== 6) return null;
  const [inRoom, inRun, instance, signer, statement, body]: unknown[] = fields;
  if (inRoom !== room || inRun !== run) return null;
  if (typeof instance !== 'string' || typeof signer !== 'string' || typeof statement !== 'string')
    return null;
  return { signer, instance, statement, body, signature: null };
}

function tryDecode(bytes: Uint8Array): unknown {
  try {
    return decodeValue(bytes);
  } catch (error) {
    if (error instanceof WireError) return null;
    throw error;
  }
}
