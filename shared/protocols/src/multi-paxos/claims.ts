import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { LazyClaim } from '../core/index.js';
import type { MultiPaxosMessage, SlotValue } from './messages.js';

/**
 * Returns the statements in a message that are used to detect equivocation: which value the leader proposes
 * for each slot in its ballot. A correct leader never proposes two values for the same slot and ballot.
 */
export function extractMultiPaxosEquivocationClaims(message: MultiPaxosMessage): readonly LazyClaim[] {
  if (message.type !== 'accept') return [];
  const { ballot, slot, values } = message;
  return values.map((value, i) => ({
    slot: `value ${ballot}/${slot + i}`,
    what: () => valueDigest(value),
  }));
}

/** Length of a value's digest in bytes, which is enough to distinguish values. */
const digestBytes = 8;

function valueDigest(value: SlotValue): string {
  return value === null ? 'no-op' : bytesToHex(sha256(value).subarray(0, digestBytes));
}
