import type { SayingLater } from '../../core/index.js';
import { sayingOf } from '../common/sayings.js';
import type { BestEffortMessage } from './messages.js';

/**
 * Returns the claims in a message that a correct sender makes identically to all receivers, for equivocation
 * detection.
 */
export function sayings(message: BestEffortMessage): readonly SayingLater[] {
  return message.type === 'broadcast' ? [sayingOf(message)] : [];
}
