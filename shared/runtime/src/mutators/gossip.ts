import { type GossipMessage, getMessageKey } from '@quorate/protocols/gossip/messages.js';
import type { MessageMutator, MutationContext } from '../faults/index.js';
import { corruptBroadcastMessage } from './broadcast.js';

/**
 * Defines how a Byzantine node alters its outgoing gossip messages. It corrupts Plumtree's broadcast messages
 * and leaves HyParView's membership messages unchanged.
 */
export const gossipMutator = {
  equivocate,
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

function equivocate(message: GossipMessage): GossipMessage | null {
  if (message.type === 'gossip') return { ...message, message: corruptBroadcastMessage(message.message) };
  if (message.type !== 'repair') return null;
  const messages = message.messages.map((missed) => ({
    ...missed,
    message: corruptBroadcastMessage(missed.message),
  }));
  return { ...message, messages };
}
