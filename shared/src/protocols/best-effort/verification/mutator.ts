import type { MessageMutator } from '../../../core/index.js';
import { corruptBroadcastMessage } from '../../common/broadcast/mutate-payload.js';
import type { BestEffortMessage } from '../messages.js';

/**
 * Defines how a Byzantine node can corrupt its best-effort broadcast messages.
 * Acknowledgements are left alone, because a false one only harms its sender. Impersonation is impossible,
 * because messages do not name their origin.
 */
export const bestEffortMutator = {
  equivocate: (message) => (message.type === 'broadcast' ? corruptBroadcastMessage(message) : null),
} satisfies MessageMutator<BestEffortMessage>;
