import { createBroadcastClaim } from '../common/broadcast/claims.js';
import type { LazyClaim } from '../core/index.js';
import type { GossipMessage } from './messages.js';

/**
 * Returns the claims in a message ("this broadcast id has this payload"), which are used to detect
 * equivocation. Relayed broadcasts are skipped, because a relay could have altered them.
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
