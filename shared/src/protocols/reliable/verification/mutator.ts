import type { MessageMutator, NodeId } from '../../../core/index.js';
import { corruptBroadcastMessage } from '../../common/broadcast/mutate-payload.js';
import { reliableBroadcastManifest } from '../manifest.js';
import type { ReliableMessage } from '../messages.js';

/**
 * Defines how a Byzantine node alters its outgoing reliable broadcast messages. The protocol tolerates only
 * crashes, so these attacks can succeed.
 */
export const reliableMutator = {
  ...reliableBroadcastManifest.mutator,
  equivocate: (message) =>
    message.type === 'broadcast' || message.type === 'relay'
      ? { ...message, messages: message.messages.map(corruptBroadcastMessage) }
      : null,
  impersonate,
} satisfies MessageMutator<ReliableMessage>;

/**
 * Disguises the node's own broadcasts as relayed ones from another origin. An acknowledgement cannot be
 * forged, because it has no sender field.
 */
function impersonate(message: ReliableMessage, as: NodeId): ReliableMessage | null {
  if (message.type !== 'broadcast') return null;
  return { type: 'relay', messages: message.messages.map((each) => ({ ...each, origin: as })) };
}
