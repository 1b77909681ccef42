import {
  corruptBytes,
  type MessageClass,
  type MessageMutator,
  type MutationContext,
  type MutationKind,
  type RandomState,
} from '../../core/index.js';
import { corruptResponses } from '../client/index.js';
import { ballotOwner } from '../log/index.js';
import type { MultiPaxosMessage, Value } from './messages.js';

/**
 * Mutates Multi-Paxos messages for a Byzantine node. Nothing is signed, so one node can violate safety by
 * proposing two values in a slot or by hiding the values it has accepted.
 */
export const mutator: MessageMutator<MultiPaxosMessage> = {
  classify,
  recordProposal: () => undefined,
  mutate,
  voteFor,
  impersonate: () => null,
};

function classify(message: MultiPaxosMessage, voters: readonly string[]): MessageClass {
  switch (message.type) {
    case 'accept':
      return { kind: 'proposal', leader: ballotOwner(message.ballot, voters) };
    case 'accepted':
      return { kind: 'vote', leader: ballotOwner(message.ballot, voters) };
    case 'promise':
      return { kind: 'view-change', leader: ballotOwner(message.ballot, voters) };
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

function corruptValue(value: Value, random: RandomState): Value {
  return value === null ? null : corruptBytes(value, random);
}

/**
 * Reverses the values, or replaces a single value with a no-op. The result is deterministic, so all its
 * recipients get the same variant.
 */
function reorderValues(values: readonly Value[]): readonly Value[] {
  return values.length > 1 ? values.toReversed() : [null];
}

/** Promises every ballot and accepts every proposal. */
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
