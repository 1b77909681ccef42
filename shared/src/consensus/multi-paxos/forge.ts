import {
  type Forgery,
  type LiarContext,
  type Lie,
  otherBytes,
  type RandomState,
  type Word,
} from '../../core/index.js';
import { forgeResponses } from '../client/index.js';
import { ownerOf } from '../log/index.js';
import type { MultiPaxosMessage, Value } from './messages.js';

/**
 * Mutates Multi-Paxos messages for a Byzantine node. Nothing is signed, so one node can violate safety by
 * proposing two values in a slot or by hiding the values it has accepted.
 */
export const forgery: Forgery<MultiPaxosMessage> = {
  wordOf,
  learn: () => undefined,
  forge,
  agree,
  impersonate: () => null,
};

function wordOf(message: MultiPaxosMessage, voters: readonly string[]): Word {
  switch (message.type) {
    case 'accept':
      return { kind: 'proposal', leader: ownerOf(message.ballot, voters) };
    case 'accepted':
      return { kind: 'vote', leader: ownerOf(message.ballot, voters) };
    case 'promise':
      return { kind: 'view-change', leader: ownerOf(message.ballot, voters) };
    case 'clientResponses':
      return { kind: 'reply', leader: null };
    default:
      return { kind: 'other', leader: null };
  }
}

function forge(message: MultiPaxosMessage, lie: Lie, { random }: LiarContext): MultiPaxosMessage | null {
  switch (message.type) {
    case 'accept':
      if (lie === 'other-digest')
        return { ...message, values: message.values.map((value) => garbled(value, random)) };
      return lie === 'other-order' ? { ...message, values: inOtherOrder(message.values) } : null;
    case 'promise':
      return lie === 'left-out' || lie === 'other-digest'
        ? { ...message, chosenIndex: 0, accepted: [] }
        : null;
    case 'clientResponses':
      return lie === 'other-result' ? forgeResponses(message, random) : null;
    default:
      return null;
  }
}

function garbled(value: Value, random: RandomState): Value {
  return value === null ? null : otherBytes(value, random);
}

/**
 * Reverses the values, or replaces a single value with a no-op. The result is deterministic, so all its
 * recipients get the same variant.
 */
function inOtherOrder(values: readonly Value[]): readonly Value[] {
  return values.length > 1 ? values.toReversed() : [null];
}

/** Promises every ballot and accepts every proposal. */
function agree(message: MultiPaxosMessage): readonly MultiPaxosMessage[] {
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
