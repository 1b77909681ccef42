import type { LazyClaim } from '../../core/index.js';
import { createBroadcastClaim } from '../common/claims.js';
import type { GossipMessage } from './messages.js';

/**
 * Returns what a message asserts, namely that a broadcast id has a certain payload, for equivocation
 * detection. Only broadcasts with hop count 0 are included, because only those come directly from their
 * origin.
 */
export function extractEquivocationClaims(message: GossipMessage): readonly LazyClaim[] {
  switch (message.type) {
    case 'gossip':
      return message.round === 0 ? [createBroadcastClaim(message.message)] : [];
    case 'repair':
      return message.messages.flatMap((missed) =>
        missed.round === 0 ? [createBroadcastClaim(missed.message)] : [],
      );
    default:
      return [];
  }
}
