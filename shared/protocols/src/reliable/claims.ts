import { createBroadcastClaim } from '../common/broadcast/claims.js';
import type { LazyClaim } from '../core/index.js';
import type { ReliableMessage } from './messages.js';

/**
 * Returns the claims in a message ("this broadcast id has this payload"), which are used to detect
 * equivocation. Relayed broadcasts are skipped, because a relay could have altered them.
 */
export function extractEquivocationClaims(message: ReliableMessage): readonly LazyClaim[] {
  return message.type === 'broadcast' ? message.messages.map(createBroadcastClaim) : [];
}
