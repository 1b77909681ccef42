import type { BestEffortMessage } from '@quorate/protocols/best-effort/messages.js';
import { type GossipMessage, getMessageKey } from '@quorate/protocols/gossip/messages.js';
import type { ReliableMessage } from '@quorate/protocols/reliable/messages.js';
import { flipLastBit, type MessageMutator, type MutationContext } from '../faults/index.js';

/**
 * Defines how a Byzantine node can corrupt its best-effort broadcast messages.
 * Acknowledgements are left alone, because a false one only harms its sender. Impersonation is impossible,
 * because messages do not name their origin.
 */
export const bestEffortMutator = {
  equivocate: (message) => (message.type === 'broadcast' ? corruptBroadcastMessage(message) : null),
} satisfies MessageMutator<BestEffortMessage>;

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

/**
 * Defines how a Byzantine node alters its outgoing gossip messages. It corrupts Plumtree's broadcast messages
 * and leaves HyParView's membership messages unchanged.
 */
export const gossipMutator = {
  equivocate: corruptGossipMessage,
  isCopyAltered,
} satisfies MessageMutator<GossipMessage>;

const lastAlteredKey = 'last-altered';

/**
 * Selects every other copy of a broadcast, starting with the first, and every repair. A node pushes a broadcast only
 * to its neighbours in the tree, and a fixed half of the voters may include none of them.
 */
function isCopyAltered(copy: GossipMessage, { savedMessages }: MutationContext<GossipMessage>): boolean {
  if (copy.type !== 'gossip') return true;
  const last = savedMessages.get(lastAlteredKey);
  if (last?.type === 'gossip' && getMessageKey(last.message) === getMessageKey(copy.message)) {
    savedMessages.delete(lastAlteredKey);
    return false;
  }
  savedMessages.set(lastAlteredKey, copy);
  return true;
}

function corruptGossipMessage(message: GossipMessage): GossipMessage | null {
  if (message.type === 'gossip') return { ...message, message: corruptBroadcastMessage(message.message) };
  if (message.type !== 'repair') return null;
  const messages = message.messages.map((missed) => ({
    ...missed,
    message: corruptBroadcastMessage(missed.message),
  }));
  return { ...message, messages };
}

/** Returns a broadcast message with the same id and a different payload, for an equivocating node to send. */
export function corruptBroadcastMessage<Message extends { readonly payload: Uint8Array }>(
  message: Message,
): Message {
  return { ...message, payload: flipLastBit(message.payload) };
}
