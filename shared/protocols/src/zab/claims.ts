import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { LazyClaim, NodeId } from '../core/index.js';
import type { ZabMessage } from './messages.js';
import { formatZxid } from './zxid.js';

/**
 * Extracts the claims in a ZAB message: assertions that a correct server never contradicts, and that
 * receivers compare to detect equivocation. A server proposes one transaction per zxid, and promises each
 * epoch to one leader.
 */
export function extractZabClaims(message: ZabMessage, self: NodeId): readonly LazyClaim[] {
  if (message.type === 'propose')
    return message.transactions.flatMap(({ zxid, command }) =>
      zxid.epoch === message.epoch
        ? [{ slot: `transaction ${formatZxid(zxid)}`, what: () => commandDigest(command) }]
        : [],
    );
  if (message.type !== 'ackEpoch' || !message.isPromise) return [];
  return [{ slot: `promise ${message.epoch}`, what: () => self }];
}

/** Length of a command's digest in bytes, which is enough to distinguish commands. */
const digestBytes = 8;

function commandDigest(command: Uint8Array): string {
  return bytesToHex(sha256(command).subarray(0, digestBytes));
}
