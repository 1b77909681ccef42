import type { SayingLater } from '../../core/index.js';
import { sayingOf } from '../common/sayings.js';
import type { GossipMessage } from './messages.js';

/**
 * Returns the claims in a message for equivocation detection. Only broadcasts with hop count 0 count, because
 * only those come directly from their origin.
 */
export function sayings(message: GossipMessage): readonly SayingLater[] {
  switch (message.type) {
    case 'gossip':
      return message.round === 0 ? [sayingOf(message.message)] : [];
    case 'repair':
      return message.messages.flatMap((missed) => (missed.round === 0 ? [sayingOf(missed.message)] : []));
    default:
      return [];
  }
}
