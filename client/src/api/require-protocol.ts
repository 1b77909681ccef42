import type { AnyProtocolManifest } from '@quorate/protocols/core';
import { findManifest, listProtocolNames } from '@quorate/protocols/manifest';
import { QuorateError } from './error.js';

/**
 * Looks up a protocol's description (its manifest) by name. Throws a `QuorateError` with code
 * `unknown-protocol` if there is none.
 */
export function requireProtocol(name: string | undefined): AnyProtocolManifest {
  const found = findManifest(name ?? '');
  if (found !== null) return found;
  const known = listProtocolNames().join(', ');
  throw new QuorateError('unknown-protocol', `Unknown protocol ${String(name)}. Use one of: ${known}.`);
}
