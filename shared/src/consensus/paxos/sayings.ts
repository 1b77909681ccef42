import type { SayingLater } from '../../core/index.js';
import type { PaxosMessage } from './messages.js';
import { valueName } from './value.js';

/**
 * Extracts the claim that a correct Paxos node never contradicts: the one value that it proposes or accepts
 * in a ballot.
 */
export function sayings(message: PaxosMessage): readonly SayingLater[] {
  if (message.type !== 'accept' && message.type !== 'accepted') return [];
  return [{ slot: `${message.type} ${message.ballot}`, what: () => valueName(message.value) }];
}
