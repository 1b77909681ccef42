import type { Forgery, LiarContext, Lie, NodeId, Word } from '../../core/index.js';
import { forgeCarried, further } from '../common/forge.js';
import type { GossipMessage, StreamDigest } from './messages.js';

/**
 * The message mutator for gossip broadcast. It alters only Plumtree messages, so a Byzantine relay corrupts a
 * broadcast for its whole subtree. Membership messages are unchanged.
 */
export const forgery: Forgery<GossipMessage> = {
  wordOf,
  learn: () => undefined,
  forge,
  agree,
  impersonate,
};

function wordOf({ type }: GossipMessage): Word {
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

function forge(message: GossipMessage, lie: Lie, { random }: LiarContext): GossipMessage | null {
  switch (message.type) {
    case 'gossip': {
      const lied = forgeCarried(message.message, lie, random);
      return lied === null ? null : { ...message, message: lied };
    }
    case 'repair': {
      const messages = message.messages.flatMap((missed) => {
        const lied = forgeCarried(missed.message, lie, random);
        return lied === null ? [] : [{ ...missed, message: lied }];
      });
      return messages.length === 0 ? null : { ...message, messages };
    }
    case 'ihave': {
      if (lie !== 'other-sequence') return null;
      const announcements = message.announcements.map((each) => ({
        ...each,
        sequence: further(each.sequence, random),
      }));
      return { ...message, announcements };
    }
    case 'digest': {
      if (lie !== 'other-state' || message.streams.length === 0) return null;
      const streams = message.streams.map(
        (stream): StreamDigest => ({
          ...stream,
          ranges: [[1, further(stream.ranges.at(-1)?.[1] ?? 0, random)]],
        }),
      );
      return { ...message, streams };
    }
    default:
      return null;
  }
}

/**
 * Repeats another node's IHAVE to all nodes without having the message, so that their GRAFT requests go
 * unanswered.
 */
function agree(message: GossipMessage): readonly GossipMessage[] {
  return message.type === 'ihave' ? [message] : [];
}

/** Disguises the node's own broadcast as a relayed one from another origin. */
function impersonate(message: GossipMessage, as: NodeId, { self }: LiarContext): GossipMessage | null {
  if (message.type !== 'gossip' || message.message.origin !== self) return null;
  return { ...message, round: message.round + 1, message: { ...message.message, origin: as } };
}
