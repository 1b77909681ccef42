import {
  corruptBytes,
  type MessageClassification,
  type MessageMutator,
  type MutationContext,
  type MutationKind,
  type RandomState,
} from '../../../core/index.js';
import { corruptResponses } from '../../common/client/index.js';
import { getBallotOwner } from '../../common/log/index.js';
import type { MultiPaxosMessage, SlotValue } from '../messages.js';

/**
 * Mutates Multi-Paxos messages for a Byzantine node. Nothing is signed, so one node can violate safety by
 * proposing two values in a slot or by hiding the values it has accepted.
 */
export const multiPaxosByzantineMutator: MessageMutator<MultiPaxosMessage> = {
  classify,
  recordProposal: () => undefined,
  mutate,
  voteFor,
  impersonate: () => null,
};

function classify(message: MultiPaxosMessage, voters: readonly string[]): MessageClassification {
  switch (message.type) {
    case 'accept':
      return { kind: 'proposal', leader: getBallotOwner(message.ballot, voters) };
    case 'accepted':
      return { kind: 'vote', leader: getBallotOwner(message.ballot, voters) };
    case 'promise':
      return { kind: 'view-change', leader: getBallotOwner(message.ballot, voters) };
    case 'clientResponses':
      return { kind: 'reply', leader: null };
    default:
      return { kind: 'other', leader: null };
  }
}

function mutate(
  message: MultiPaxosMessage,
  mutation: MutationKind,
  { random }: MutationContext,
): MultiPaxosMessage | null {
  switch (message.type) {
    case 'accept':
      if (mutation === 'alter-digest')
        return { ...message, values: message.values.map((value) => corruptValue(value, random)) };
      return mutation === 'reorder' ? { ...message, values: reorderValues(message.values) } : null;
    case 'promise':
      return mutation === 'omit' || mutation === 'alter-digest'
        ? { ...message, chosenIndex: 0, accepted: [] }
        : null;
    case 'clientResponses':
      return mutation === 'alter-result' ? corruptResponses(message, random) : null;
    default:
      return null;
  }
}

function corruptValue(value: SlotValue, random: RandomState): SlotValue {
  return value === null ? null : corruptBytes(value, random);
}

/**
 * Returns the conflicting values that a Byzantine leader sends to some acceptors. It reverses a batch, and
 * replaces a single value with a no-op.
 */
function reorderValues(values: readonly SlotValue[]): readonly SlotValue[] {
  return values.length > 1 ? values.toReversed() : [null];
}

/** Returns the replies of a Byzantine acceptor that promises every ballot and accepts every proposal. */
function voteFor(message: MultiPaxosMessage): readonly MultiPaxosMessage[] {
  switch (message.type) {
    case 'prepare':
      return [{ type: 'promise', ballot: message.ballot, chosenIndex: 0, accepted: [], isWhole: true }];
    case 'accept': {
      const { ballot, slot, values } = message;
      return [{ type: 'accepted', ballot, slot, count: values.length }];
    }
    default:
      return [];
  }
}
