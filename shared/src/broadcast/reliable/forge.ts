import type { Forgery, LiarContext, Lie, NodeId, Word } from '../../core/index.js';
import { forgeCarried, further } from '../common/forge.js';
import type { Holding, ReliableMessage } from './messages.js';

/**
 * The message mutator for reliable broadcast. The protocol tolerates only crashes: a node keeps the first
 * payload that it receives for an id, and trusts every acknowledgement.
 */
export const forgery: Forgery<ReliableMessage> = {
  wordOf,
  learn: () => undefined,
  forge,
  agree,
  impersonate,
};

function wordOf({ type }: ReliableMessage): Word {
  switch (type) {
    case 'broadcast':
    case 'relay':
      return { kind: 'proposal', leader: null };
    case 'acknowledge':
      return { kind: 'vote', leader: null };
    default:
      return { kind: 'checkpoint', leader: null };
  }
}

function forge(message: ReliableMessage, lie: Lie, { random }: LiarContext): ReliableMessage | null {
  if (message.type === 'broadcast' || message.type === 'relay') {
    const messages = message.messages.flatMap((each) => forgeCarried(each, lie, random) ?? []);
    return messages.length === 0 ? null : { ...message, messages };
  }
  if (lie !== 'other-state' || message.holdings.length === 0) return null;
  const holdings = message.holdings.map((holding) => ({ ...holding, upTo: further(holding.upTo, random) }));
  return { ...message, holdings };
}

/**
 * Falsely acknowledges every message that the node receives or sees acknowledged. With uniform delivery, an
 * acknowledgement acts as a vote.
 */
function agree(message: ReliableMessage): readonly ReliableMessage[] {
  const holdings = claimed(message);
  return holdings.length === 0 ? [] : [{ type: 'acknowledge', holdings }];
}

function claimed(message: ReliableMessage): readonly Holding[] {
  switch (message.type) {
    case 'broadcast':
    case 'relay':
      return message.messages.map(({ origin, sequence }) => ({ origin, upTo: 0, ahead: [sequence] }));
    case 'acknowledge':
    case 'digest':
      return message.holdings;
    case 'dropped':
      return [];
  }
}

/**
 * Disguises the node's own broadcasts as relayed ones from another origin. An acknowledgement cannot be
 * forged, because it has no sender field.
 */
function impersonate(message: ReliableMessage, as: NodeId): ReliableMessage | null {
  if (message.type !== 'broadcast') return null;
  return { type: 'relay', messages: message.messages.map((each) => ({ ...each, origin: as })) };
}
