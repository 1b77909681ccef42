import type { SayingLater } from '../../core/index.js';
import { sayingOf } from '../common/sayings.js';
import type { ReliableMessage } from './messages.js';

/**
 * Returns the claims in a message for equivocation detection. Relayed messages make none, because they do not
 * come from their origin.
 */
export function sayings(message: ReliableMessage): readonly SayingLater[] {
  return message.type === 'broadcast' ? message.messages.map(sayingOf) : [];
}
