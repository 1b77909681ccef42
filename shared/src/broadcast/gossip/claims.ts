import type { LazyClaim } from '../../core/index.js';
import { broadcastClaim } from '../common/claims.js';
import type { GossipMessage } from './messages.js';

/**
 * Returns the claims in a message for equivocation detection. Only broadcasts with hop count 0 count, because
 * only those come directly from their origin.
 */
export function claimsOf(message: GossipMessage): readonly LazyClaim[] {
  switch (message.type) {
    case 'gossip':
      return message.round === 0 ? [broadcastClaim(message.message)] : [];
    case 'repair':
      return message.messages.flatMap((missed) =>
        missed.round === 0 ? [broadcastClaim(missed.message)] : [],
      );
    default:
      return [];
  }
}
