import type { LazyClaim } from '../../core/index.js';
import { broadcastClaim } from '../common/claims.js';
import type { BestEffortMessage } from './messages.js';

/**
 * Returns the claims in a message that a correct sender makes identically to all receivers, for equivocation
 * detection.
 */
export function claimsOf(message: BestEffortMessage): readonly LazyClaim[] {
  return message.type === 'broadcast' ? [broadcastClaim(message)] : [];
}
