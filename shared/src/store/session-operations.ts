import { equalBytes, type Index } from '../core/index.js';
import { decodeValue, encodeValue, WireError } from '../wire/index.js';

/*
 * Internal operations that renew or expire a session. They are encoded as lists, whereas user commands are
 * objects, so the first byte distinguishes them.
 */

/** The keep-alive operation with which a client renews its session. */
export const sessionRenewalOperation: Uint8Array = encodeValue(['renew']);

export function isSessionRenewal(operation: Uint8Array): boolean {
  return equalBytes(operation, sessionRenewalOperation);
}

/**
 * A server's report that a client session has timed out. `lastUse` is the log index of the session's last
 * command.
 */
export type SessionExpiryClaim = { readonly session: number; readonly lastUse: Index };

export function encodeSessionExpiryClaim({ session, lastUse }: SessionExpiryClaim): Uint8Array {
  return encodeValue(['expire', session, lastUse]);
}

const [claimPrefix] = encodeSessionExpiryClaim({ session: 1, lastUse: 1 });

/**
 * Returns whether an operation is an expiry claim: a statement that a session has timed out. Only servers may
 * append these to the log.
 */
export function isSessionExpiryClaim(operation: Uint8Array): boolean {
  return operation[0] === claimPrefix;
}

/** Decodes a server's statement that a session has timed out, or returns null for any other bytes. */
export function decodeSessionExpiryClaim(operation: Uint8Array): SessionExpiryClaim | null {
  const fields = tryDecodeValue(operation);
  if (!Array.isArray(fields)) return null;
  const [tag, session, lastUse] = fields as readonly unknown[];
  if (tag !== 'expire' || typeof session !== 'number' || typeof lastUse !== 'number') return null;
  return { session, lastUse };
}

/** Decodes a value, or returns null if the bytes are invalid. */
export function tryDecodeValue(bytes: Uint8Array): unknown {
  try {
    return decodeValue(bytes);
  } catch (error) {
    if (error instanceof WireError) return null;
    throw error;
  }
}
