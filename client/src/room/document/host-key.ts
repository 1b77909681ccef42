import type { NodeId } from '@quorate/shared/core';
import type { RoomInfo } from '../../api/types.js';

/**
 * The length, in base32 characters, of the prefix of the host's node id that invite links contain. Its 80
 * bits are too many to brute-force, and few enough for a QR code.
 */
const hostKeyLength = 16;
const hostKeyPattern = /^[a-z2-7]{16,26}$/;

/**
 * Returns the host key used in invite links and QR codes: a prefix of the host's node id, which is a hash of
 * its public key.
 */
export function deriveHostKey(host: NodeId): string {
  return host.slice(0, hostKeyLength);
}

/**
 * Returns true if the text can identify a host in an invite link: it must be a node id prefix of at least
 * `hostKeyLength` characters. A shorter prefix could be brute-forced.
 */
export function isHostKey(text: string): boolean {
  return hostKeyPattern.test(text);
}

/**
 * Returns the host key (a prefix of the host's node id) and how this tab learned it. `pinnedKey` is the key
 * from the invite link, if any.
 */
export function describeHostTrust(
  host: string | null,
  self: string,
  pinnedKey: string | null,
): Pick<RoomInfo, 'hostKey' | 'trust'> {
  if (host === null) return { hostKey: null, trust: null };
  const hostKey = deriveHostKey(host);
  if (host === self) return { hostKey, trust: 'own' };
  return { hostKey, trust: pinnedKey === null ? 'first-use' : 'link' };
}
