import {
  type Forgery,
  type LiarContext,
  type Lie,
  nextInt,
  type RandomState,
  type Word,
} from '../../core/index.js';
import { ownerOf } from '../log/index.js';
import type { PaxosMessage, Value } from './messages.js';

/**
 * Mutates Paxos messages for a Byzantine node. Paxos signs nothing, so one acceptor that hides an accepted
 * value or breaks a promise can cause two values to be chosen. Impersonation is impossible because the link
 * identifies the sender.
 */
export const forgery: Forgery<PaxosMessage> = {
  wordOf,
  learn: () => undefined,
  forge,
  agree,
  impersonate: () => null,
};

function wordOf(message: PaxosMessage, voters: readonly string[]): Word {
  switch (message.type) {
    case 'accept':
      return { kind: 'proposal', leader: ownerOf(message.ballot, voters) };
    case 'accepted':
      return { kind: 'vote', leader: ownerOf(message.ballot, voters) };
    case 'promise':
      return { kind: 'view-change', leader: ownerOf(message.ballot, voters) };
    case 'chosen':
      return { kind: 'reply', leader: null };
    default:
      return { kind: 'other', leader: null };
  }
}

function forge(message: PaxosMessage, lie: Lie, { random }: LiarContext): PaxosMessage | null {
  switch (message.type) {
    case 'accept':
    case 'accepted':
      return lie === 'other-order' || lie === 'other-digest'
        ? { ...message, value: otherValue(message.value, lie, random) }
        : null;
    case 'promise':
      return lie === 'left-out' || lie === 'other-digest' ? { ...message, accepted: null } : null;
    case 'chosen':
      return lie === 'other-result' ? { ...message, value: otherValue(message.value, lie, random) } : null;
    default:
      return null;
  }
}

/**
 * Returns a different value. Equivocation changes the last byte, so that colluders agree and the text stays
 * readable. Corruption changes a random byte.
 */
function otherValue({ by, payload }: Value, lie: Lie, random: RandomState): Value {
  const other = payload.slice();
  const at =
    other.length - 1 - (lie === 'other-digest' ? nextInt(random, 0, Math.max(0, other.length - 1)) : 0);
  if (other.length > 0) other[at] = (other[at] ?? 0) ^ 1;
  return { by, payload: other };
}

/** Promises every ballot and accepts every proposal. */
function agree(message: PaxosMessage): readonly PaxosMessage[] {
  switch (message.type) {
    case 'prepare':
      return [{ type: 'promise', ballot: message.ballot, accepted: null }];
    case 'accept':
      return [{ type: 'accepted', ballot: message.ballot, value: message.value }];
    default:
      return [];
  }
}
