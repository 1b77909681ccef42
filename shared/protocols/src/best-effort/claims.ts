import { createBroadcastClaim } from '../common/broadcast/claims.js';
import type { LazyClaim } from '../core/index.js';
import type { BestEffortMessage } from './messages.js';

/**
 * Returns what a message asserts, namely that a broadcast id has a certain payload. Receivers compare these
 * claims to detect a sender that equivocates.
 */
export function extractEquivocationClaims(message: BestEffortMessage): readonly LazyClaim[] {
  return message.type === 'broadcast' ? [createBroadcastClaim(message)] : [];
}
