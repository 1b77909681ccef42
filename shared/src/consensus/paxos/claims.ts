import type { LazyClaim } from '../../core/index.js';
import type { PaxosMessage } from './messages.js';
import { valueId } from './value.js';

/**
 * Extracts the claim that a correct Paxos node never contradicts: the one value that it proposes or accepts
 * in a ballot.
 */
export function claims(message: PaxosMessage): readonly LazyClaim[] {
  if (message.type !== 'accept' && message.type !== 'accepted') return [];
  return [{ slot: `${message.type} ${message.ballot}`, what: () => valueId(message.value) }];
}
