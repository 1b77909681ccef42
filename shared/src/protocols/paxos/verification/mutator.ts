import {
  type MessageClassification,
  type MessageMutator,
  type MutationContext,
  type MutationKind,
  nextInt,
  type RandomState,
} from '../../../core/index.js';
import { getBallotOwner } from '../../common/log/index.js';
import type { PaxosMessage, PaxosValue } from '../messages.js';

/**
 * Defines how a Byzantine node alters its outgoing Paxos messages. Paxos does not tolerate this: one acceptor
 * that hides an accepted value or breaks a promise can cause two values to be chosen.
 */
export const paxosByzantineMutator: MessageMutator<PaxosMessage> = {
  classify,
  recordProposal: () => undefined,
  mutate,
  voteFor,
  impersonate: () => null,
};

function classify(message: PaxosMessage, voters: readonly string[]): MessageClassification {
  switch (message.type) {
    case 'accept':
      return { kind: 'proposal', leader: getBallotOwner(message.ballot, voters) };
    case 'accepted':
      return { kind: 'vote', leader: getBallotOwner(message.ballot, voters) };
    case 'promise':
      return { kind: 'view-change', leader: getBallotOwner(message.ballot, voters) };
    case 'chosen':
      return { kind: 'reply', leader: null };
    default:
      return { kind: 'other', leader: null };
  }
}

function mutate(
  message: PaxosMessage,
  mutation: MutationKind,
  { random }: MutationContext,
): PaxosMessage | null {
  switch (message.type) {
    case 'accept':
    case 'accepted':
      return mutation === 'reorder' || mutation === 'alter-digest'
        ? { ...message, value: otherValue(message.value, mutation, random) }
        : null;
    case 'promise':
      return mutation === 'omit' || mutation === 'alter-digest' ? { ...message, accepted: null } : null;
    case 'chosen':
      return mutation === 'alter-result'
        ? { ...message, value: otherValue(message.value, mutation, random) }
        : null;
    default:
      return null;
  }
}

/**
 * Returns an altered copy of a value for a Byzantine node to send. Equivocation always changes the last byte,
 * so that colluding nodes produce the same false value. Corruption changes a random byte.
 */
function otherValue({ by, payload }: PaxosValue, mutation: MutationKind, random: RandomState): PaxosValue {
  const other = payload.slice();
  const at =
    other.length - 1 - (mutation === 'alter-digest' ? nextInt(random, 0, Math.max(0, other.length - 1)) : 0);
  if (other.length > 0) other[at] = (other[at] ?? 0) ^ 1;
  return { by, payload: other };
}

/** Returns the replies of a Byzantine acceptor that promises every ballot and accepts every proposal. */
function voteFor(message: PaxosMessage): readonly PaxosMessage[] {
  switch (message.type) {
    case 'prepare':
      return [{ type: 'promise', ballot: message.ballot, accepted: null }];
    case 'accept':
      return [{ type: 'accepted', ballot: message.ballot, value: message.value }];
    default:
      return [];
  }
}
