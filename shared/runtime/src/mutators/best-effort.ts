import type { BestEffortMessage } from '@quorate/protocols/best-effort/messages.js';
import type { MessageMutator } from '../faults/index.js';
import { corruptBroadcastMessage } from './broadcast.js';

/**
 * Defines how a Byzantine node can corrupt its best-effort broadcast messages.
 * Acknowledgements are left alone, because a false one only harms its sender. Impersonation is impossible,
 * because messages do not name their origin.
 */
export const bestEffortMutator = {
  equivocate: (message) => (message.type === 'broadcast' ? corruptBroadcastMessage(message) : null),
} satisfies MessageMutator<BestEffortMessage>;
