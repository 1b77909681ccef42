import type { NodeId } from '@quorate/shared/core';
import type { RoomInfo } from '../../api/types.js';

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

/** Returns the host's key and how this tab learned it. `pinnedKey` is the key from the invite link, if any. */
export function describeHostTrust(
  host: string | null,
  self: string,
  pinnedKey: string | null,
): Pick<RoomInfo, 'hostKey' | 'trust'> {
  if (host === null) return { hostKey: null, trust: null };
  const hostKey = hostKeyOf(host);
  if (host === self) return { hostKey, trust: 'own' };
  return { hostKey, trust: pinnedKey === null ? 'first-use' : 'link' };
}
