import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { LazyClaim } from '../../core/index.js';
import type { MultiPaxosMessage, Value } from './messages.js';

/**
 * Extracts the claims that a correct Multi-Paxos leader never contradicts: one value per slot in its ballot.
 */
export function claims(message: MultiPaxosMessage): readonly LazyClaim[] {
  if (message.type !== 'accept') return [];
  const { ballot, slot, values } = message;
  return values.map((value, i) => ({
    slot: `value ${ballot}/${slot + i}`,
    what: () => valueDigest(value),
  }));
}

/** Length of a value's digest in bytes, which is enough to distinguish values. */
const digestBytes = 8;

function valueDigest(value: Value): string {
  return value === null ? 'no-op' : bytesToHex(sha256(value).subarray(0, digestBytes));
}
