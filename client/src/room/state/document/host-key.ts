import type { NodeId } from '@quorate/protocols/core';
import type { RoomInfo } from '../../../api/types.js';

/**
 * How many base32 characters of the host's node id an invite link contains. These 80 bits are too many to
 * brute-force but still fit in a QR code.
 */
const hostKeyLength = 16;
const hostKeyPattern = /^[a-z2-7]{16,26}$/;

/**
 * Returns the fingerprint that identifies the host in invite links and QR codes. It is a prefix of the host's
 * node id, which is a hash of its public key.
 */
export function getHostFingerprint(host: NodeId): string {
  return host.slice(0, hostKeyLength);
}

/**
 * Returns true if the text can identify a host in an invite link: it must be a node id prefix of at least
 * `hostKeyLength` characters. A shorter prefix could be brute-forced.
 */
export function isValidHostFingerprint(text: string): boolean {
  return hostKeyPattern.test(text);
}

/**
 * Returns the host's fingerprint (a prefix of its node id) and how this tab learned it. `pinnedKey` is the
 * fingerprint from the invite link, if any.
 */
export function describeHostVerification(
  host: string | null,
  self: string,
  pinnedKey: string | null,
): Pick<RoomInfo, 'hostKey' | 'trust'> {
  if (host === null) return { hostKey: null, trust: null };
  const hostKey = getHostFingerprint(host);
  if (host === self) return { hostKey, trust: 'own' };
  return { hostKey, trust: pinnedKey === null ? 'first-use' : 'link' };
}
