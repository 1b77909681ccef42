import type { LazyClaim } from '../../core/index.js';
import { createBroadcastClaim } from '../common/claims.js';
import type { ReliableMessage } from './messages.js';

/**
 * Returns what a message asserts, namely that a broadcast id has a certain payload, for equivocation
 * detection. Relayed broadcasts are excluded, because they do not come directly from their origin.
 */
export function extractEquivocationClaims(message: ReliableMessage): readonly LazyClaim[] {
  return message.type === 'broadcast' ? message.messages.map(createBroadcastClaim) : [];
}
