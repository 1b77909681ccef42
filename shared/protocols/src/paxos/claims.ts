import type { LazyClaim } from '../core/index.js';
import type { PaxosMessage } from './messages.js';
import { computeValueId } from './value.js';

/**
 * Returns the statement in a message that is used to detect equivocation: which value the sender proposes or
 * accepts in a ballot. A correct node never names two values for the same ballot.
 */
export function extractPaxosEquivocationClaims(message: PaxosMessage): readonly LazyClaim[] {
  if (message.type !== 'accept' && message.type !== 'accepted') return [];
  return [{ slot: `${message.type} ${message.ballot}`, what: () => computeValueId(message.value) }];
}
