import type {
  MessageClassification,
  MessageMutator,
  MutationContext,
  MutationKind,
  NodeId,
} from '../../../core/index.js';
import { addRandomSequenceOffset, corruptBroadcastMessage } from '../../common/broadcast/mutate-payload.js';
import type { GossipMessage, StreamDigest } from '../messages.js';

/**
 * Defines how a Byzantine node alters its outgoing gossip messages. It corrupts Plumtree's broadcast messages
 * and leaves HyParView's membership messages unchanged.
 */
export const gossipMutator: MessageMutator<GossipMessage> = {
  classify,
  recordProposal: () => undefined,
  mutate,
  voteFor,
  impersonate,
};

function classify({ type }: GossipMessage): MessageClassification {
  switch (type) {
    case 'gossip':
    case 'repair':
      return { kind: 'proposal', leader: null };
    case 'ihave':
      return { kind: 'vote', leader: null };
    case 'digest':
      return { kind: 'checkpoint', leader: null };
    default:
      return { kind: 'other', leader: null };
  }
}

function mutate(
  message: GossipMessage,
  mutation: MutationKind,
  { random }: MutationContext,
): GossipMessage | null {
  switch (message.type) {
    case 'gossip': {
      const mutated = corruptBroadcastMessage(message.message, mutation, random);
      return mutated === null ? null : { ...message, message: mutated };
    }
    case 'repair': {
      const messages = message.messages.flatMap((missed) => {
        const mutated = corruptBroadcastMessage(missed.message, mutation, random);
        return mutated === null ? [] : [{ ...missed, message: mutated }];
      });
      return messages.length === 0 ? null : { ...message, messages };
    }
    case 'ihave': {
      if (mutation !== 'alter-sequence') return null;
      const announcements = message.announcements.map((each) => ({
        ...each,
        sequence: addRandomSequenceOffset(each.sequence, random),
      }));
      return { ...message, announcements };
    }
    case 'digest': {
      if (mutation !== 'alter-state' || message.streams.length === 0) return null;
      const streams = message.streams.map(
        (stream): StreamDigest => ({
          ...stream,
          ranges: [[1, addRandomSequenceOffset(stream.ranges.at(-1)?.[1] ?? 0, random)]],
        }),
      );
      return { ...message, streams };
    }
    default:
      return null;
  }
}

/**
 * Returns a copy of another node's IHAVE for a Byzantine node to send. The node thereby announces broadcasts
 * that it does not have and cannot supply.
 */
function voteFor(message: GossipMessage): readonly GossipMessage[] {
  return message.type === 'ihave' ? [message] : [];
}

/** Disguises the node's own broadcast as a relayed one from another origin. */
function impersonate(message: GossipMessage, as: NodeId, { self }: MutationContext): GossipMessage | null {
  if (message.type !== 'gossip' || message.message.origin !== self) return null;
  return { ...message, round: message.round + 1, message: { ...message.message, origin: as } };
}
