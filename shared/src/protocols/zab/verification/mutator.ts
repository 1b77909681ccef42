import {
  corruptBytes,
  type MessageClassification,
  type MessageMutator,
  type MutationContext,
  type MutationKind,
  nextInt,
  type RandomState,
} from '../../../core/index.js';
import { corruptResponses } from '../../common/client/index.js';
import type { Transaction } from '../history.js';
import type { AckEpoch, ElectionNotification, ZabMessage } from '../messages.js';

/**
 * Mutates ZAB messages for a Byzantine node. Nothing is signed, so one node can violate safety by sending
 * different transactions with the same zxid, or by acknowledging transactions that it has not stored.
 */
export const zabMessageMutator: MessageMutator<ZabMessage> = {
  classify,
  recordProposal: () => undefined,
  mutate,
  voteFor,
  impersonate: () => null,
};

function classify(message: ZabMessage): MessageClassification {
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

function mutate(message: ZabMessage, mutation: MutationKind, { random }: MutationContext): ZabMessage | null {
  switch (message.type) {
    case 'propose':
      if (mutation === 'alter-digest')
        return {
          ...message,
          transactions: message.transactions.map((each) => corruptTransaction(each, random)),
        };
      return mutation === 'reorder'
        ? { ...message, transactions: reorderCommands(message.transactions) }
        : null;
    case 'ack':
      return mutation === 'alter-digest'
        ? { ...message, index: message.index + nextInt(random, 1, 3) }
        : null;
    case 'notification':
    case 'ackEpoch':
      return mutation === 'omit' ? withEmptyHistory(message) : null;
    case 'clientResponses':
      return mutation === 'alter-result' ? corruptResponses(message, random) : null;
    default:
      return null;
  }
}

/**
 * Corrupts a list of transactions by reversing their commands while leaving the zxids in place. A single
 * transaction has the last byte of its command changed instead.
 */
function reorderCommands(transactions: readonly Transaction[]): readonly Transaction[] {
  const commands = transactions.map(({ command }) => command);
  return transactions.map(({ zxid, command }) => {
    const other = commands.pop() ?? command;
    return { zxid, command: transactions.length > 1 ? other : flipLastByte(command) };
  });
}

function flipLastByte(command: Uint8Array): Uint8Array {
  const other = command.slice();
  if (other.length > 0) other[other.length - 1] = (other.at(-1) ?? 0) ^ 1;
  return other;
}

function corruptTransaction({ zxid, command }: Transaction, random: RandomState): Transaction {
  return { zxid, command: corruptBytes(command, random) };
}

/**
 * Returns a copy of the message that falsely reports an empty history. This can get a leader elected that
 * lacks committed transactions.
 */
function withEmptyHistory<Message extends ElectionNotification | AckEpoch>(message: Message): Message {
  const zxid = { epoch: 0, counter: 0 };
  if (message.type === 'ackEpoch') return { ...message, currentEpoch: 0, last: zxid };
  return { ...message, history: { epoch: 0, zxid } };
}

/**
 * Returns a Byzantine node's replies to a message: it promises any epoch, and acknowledges any proposal
 * without storing it.
 */
function voteFor(message: ZabMessage): readonly ZabMessage[] {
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
