import type { ReliableMessage } from '@quorate/protocols/reliable/messages.js';
import type { MessageMutator } from '../faults/index.js';
import { corruptBroadcastMessage } from './broadcast.js';

/**
 * Defines how a Byzantine node alters its outgoing reliable broadcast messages. The protocol tolerates only
 * crashes, so these attacks can succeed.
 */
export const reliableMutator = {
  equivocate: (message) =>
    message.type === 'broadcast' || message.type === 'relay'
      ? { ...message, messages: message.messages.map(corruptBroadcastMessage) }
      : null,
} satisfies MessageMutator<ReliableMessage>;
