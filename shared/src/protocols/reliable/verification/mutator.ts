import type {
  MessageClassification,
  MessageMutator,
  MutationContext,
  MutationKind,
  NodeId,
} from '../../../core/index.js';
import { addRandomSequenceOffset, corruptBroadcastMessage } from '../../common/broadcast/mutate-payload.js';
import type { OriginSequenceNumbers, ReliableMessage } from '../messages.js';

/**
 * Defines how a Byzantine node alters its outgoing reliable broadcast messages. The protocol tolerates only
 * crashes, so these attacks can succeed.
 */
export const reliableMutator: MessageMutator<ReliableMessage> = {
  classify,
  recordProposal: () => undefined,
  mutate,
  voteFor,
  impersonate,
};

function classify({ type }: ReliableMessage): MessageClassification {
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

function mutate(
  message: ReliableMessage,
  mutation: MutationKind,
  { random }: MutationContext,
): ReliableMessage | null {
  if (message.type === 'broadcast' || message.type === 'relay') {
    const messages = message.messages.flatMap(
      (each) => corruptBroadcastMessage(each, mutation, random) ?? [],
    );
    return messages.length === 0 ? null : { ...message, messages };
  }
  if (mutation !== 'alter-state' || message.holdings.length === 0) return null;
  const holdings = message.holdings.map((holding) => ({
    ...holding,
    upTo: addRandomSequenceOffset(holding.upTo, random),
  }));
  return { ...message, holdings };
}

/**
 * Returns a Byzantine node's false acknowledgements for every broadcast that this message mentions. Uniform
 * delivery counts them towards its majority.
 */
function voteFor(message: ReliableMessage): readonly ReliableMessage[] {
  const holdings = claimed(message);
  return holdings.length === 0 ? [] : [{ type: 'acknowledge', holdings }];
}

function claimed(message: ReliableMessage): readonly OriginSequenceNumbers[] {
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
