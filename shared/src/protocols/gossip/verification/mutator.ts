import type { MessageMutator, MutationContext, NodeId } from '../../../core/index.js';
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
  impersonate,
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

/** Disguises the node's own broadcast as a relayed one from another origin. */
function impersonate(message: GossipMessage, as: NodeId, { self }: MutationContext): GossipMessage | null {
  if (message.type !== 'gossip' || message.message.origin !== self) return null;
  return { ...message, round: message.round + 1, message: { ...message.message, origin: as } };
}
