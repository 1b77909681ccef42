import type { MessageMutator } from '../../../core/index.js';
import { corruptBroadcastMessage } from '../../common/broadcast/mutate-payload.js';
import { gossipManifest } from '../manifest.js';
import type { GossipMessage } from '../messages.js';

/**
 * Defines how a Byzantine node alters its outgoing gossip messages. It corrupts Plumtree's broadcast messages
 * and leaves HyParView's membership messages unchanged.
 */
export const gossipMutator = {
  ...gossipManifest.mutator,
  equivocate,
} satisfies MessageMutator<GossipMessage>;

function equivocate(message: GossipMessage): GossipMessage | null {
  if (message.type === 'gossip') return { ...message, message: corruptBroadcastMessage(message.message) };
  if (message.type !== 'repair') return null;
  const messages = message.messages.map((missed) => ({
    ...missed,
    message: corruptBroadcastMessage(missed.message),
  }));
  return { ...message, messages };
}
