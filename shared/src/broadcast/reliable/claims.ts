import type { LazyClaim } from '../../core/index.js';
import { broadcastClaim } from '../common/claims.js';
import type { ReliableMessage } from './messages.js';

/**
 * Returns the claims in a message for equivocation detection. Relayed messages make none, because they do not
 * come from their origin.
 */
export function claimsOf(message: ReliableMessage): readonly LazyClaim[] {
  return message.type === 'broadcast' ? message.messages.map(broadcastClaim) : [];
}
