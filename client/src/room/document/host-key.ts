import type { NodeId } from '@quorate/shared/core';

/**
 * The host key's length in base32 characters. 80 bits are too many to find a matching key, and few enough for
 * a QR code.
 */
const hostKeyLength = 16;
const hostKeyPattern = /^[a-z2-7]{16,26}$/;

/**
 * Returns the host key used in invite links and QR codes: a prefix of the host's node id, which is a hash of
 * its public key.
 */
export function hostKeyOf(host: NodeId): string {
  return host.slice(0, hostKeyLength);
}

/**
 * Returns true if the text is a node id prefix at least as long as a host key. Too many keys would match a
 * shorter one.
 */
export function isHostKey(text: string): boolean {
  return hostKeyPattern.test(text);
}
