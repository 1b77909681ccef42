import {
  type Forgery,
  type LiarContext,
  type Lie,
  nextInt,
  otherBytes,
  type RandomState,
  type Word,
} from '../../core/index.js';
import { forgeResponses } from '../client/index.js';
import type { Transaction } from './history.js';
import type { AckEpoch, Notification, ZabMessage } from './messages.js';

/**
 * Mutates ZAB messages for a Byzantine node. Nothing is signed, so one node can violate safety by sending
 * different transactions with the same zxid, or by acknowledging transactions that it has not stored.
 */
export const forgery: Forgery<ZabMessage> = {
  wordOf,
  learn: () => undefined,
  forge,
  agree,
  impersonate: () => null,
};

function wordOf(message: ZabMessage): Word {
  switch (message.type) {
    case 'propose':
      return { kind: 'proposal', leader: null };
    case 'ack':
      return { kind: 'vote', leader: null };
    case 'notification':
    case 'ackEpoch':
      return { kind: 'view-change', leader: null };
    case 'clientResponses':
      return { kind: 'reply', leader: null };
    default:
      return { kind: 'other', leader: null };
  }
}

function forge(message: ZabMessage, lie: Lie, { random }: LiarContext): ZabMessage | null {
  switch (message.type) {
    case 'propose':
      if (lie === 'other-digest')
        return { ...message, transactions: message.transactions.map((each) => garbled(each, random)) };
      return lie === 'other-order' ? { ...message, transactions: inOtherOrder(message.transactions) } : null;
    case 'ack':
      return lie === 'other-digest' ? { ...message, index: message.index + nextInt(random, 1, 3) } : null;
    case 'notification':
    case 'ackEpoch':
      return lie === 'left-out' ? withoutMost(message) : null;
    case 'clientResponses':
      return lie === 'other-result' ? forgeResponses(message, random) : null;
    default:
      return null;
  }
}

/**
 * Reverses the commands and keeps the zxids in place. A single command gets a different last byte instead,
 * the same for all recipients.
 */
function inOtherOrder(transactions: readonly Transaction[]): readonly Transaction[] {
  const commands = transactions.map(({ command }) => command);
  return transactions.map(({ zxid, command }) => {
    const other = commands.pop() ?? command;
    return { zxid, command: transactions.length > 1 ? other : withOtherEnd(command) };
  });
}

function withOtherEnd(command: Uint8Array): Uint8Array {
  const other = command.slice();
  if (other.length > 0) other[other.length - 1] = (other.at(-1) ?? 0) ^ 1;
  return other;
}

function garbled({ zxid, command }: Transaction, random: RandomState): Transaction {
  return { zxid, command: otherBytes(command, random) };
}

/** Reports an empty history, which can elect a leader that lacks committed transactions. */
function withoutMost<Message extends Notification | AckEpoch>(message: Message): Message {
  const zxid = { epoch: 0, counter: 0 };
  if (message.type === 'ackEpoch') return { ...message, currentEpoch: 0, last: zxid };
  return { ...message, history: { epoch: 0, zxid } };
}

/** Promises every epoch and acknowledges every proposal without storing it. */
function agree(message: ZabMessage): readonly ZabMessage[] {
  switch (message.type) {
    case 'leaderInfo': {
      const { epoch } = message;
      const last = { epoch: 0, counter: 0 };
      return [{ type: 'ackEpoch', epoch, isPromise: true, currentEpoch: 0, last }];
    }
    case 'propose': {
      const { epoch, index, transactions } = message;
      const next = index + transactions.length;
      return [{ type: 'ack', epoch, follows: true, index: next - 1, next, round: 0 }];
    }
    default:
      return [];
  }
}
