import type { MultiPaxosMessage, SlotValue } from '@quorate/protocols/multi-paxos/messages.js';
import type { PaxosMessage } from '@quorate/protocols/paxos/messages.js';
import type { LogEntry } from '@quorate/protocols/raft/log.js';
import type { RaftMessage } from '@quorate/protocols/raft/messages.js';
import type { Transaction } from '@quorate/protocols/zab/history.js';
import type { ZabMessage } from '@quorate/protocols/zab/messages.js';
import { flipLastBit, type MessageMutator } from '../faults/index.js';

/**
 * Defines how a Byzantine node alters its outgoing Paxos messages. Paxos does not tolerate this: one proposer
 * that sends two values in a ballot can cause both to be learned.
 */
export const paxosMutator = {
  equivocate: (message) =>
    message.type === 'accept' || message.type === 'accepted'
      ? { ...message, value: { ...message.value, payload: flipLastBit(message.value.payload) } }
      : null,
} satisfies MessageMutator<PaxosMessage>;

/**
 * Mutates Multi-Paxos messages for a Byzantine node. Nothing is signed, so one node can violate safety by
 * proposing two values in a slot.
 */
export const multiPaxosMutator = {
  equivocate: (message) =>
    message.type === 'accept' ? { ...message, values: reorderValues(message.values) } : null,
} satisfies MessageMutator<MultiPaxosMessage>;

/**
 * Returns the conflicting values that a Byzantine leader sends to some acceptors. It reverses a batch, and
 * replaces a single value with a no-op.
 */
function reorderValues(values: readonly SlotValue[]): readonly SlotValue[] {
  return values.length > 1 ? values.toReversed() : [null];
}

/**
 * Corrupts the Raft messages that a Byzantine node sends. Raft does not tolerate Byzantine faults, so one
 * such node can violate safety.
 */
export const raftMutator = {
  equivocate: (message) =>
    message.type === 'appendEntries' ? { ...message, entries: reorderCommands(message.entries) } : null,
} satisfies MessageMutator<RaftMessage>;

/**
 * Reverses the order of the commands and keeps the terms in place. A single command is replaced with a no-op.
 */
function reorderCommands(entries: readonly LogEntry[]): readonly LogEntry[] {
  const commands = entries.flatMap((entry) => (entry.kind === 'command' ? [entry.command] : []));
  const isAlone = commands.length === 1;
  return entries.map((entry): LogEntry => {
    if (entry.kind !== 'command') return entry;
    const command = commands.pop();
    return isAlone || command === undefined ? { term: entry.term, kind: 'noop' } : { ...entry, command };
  });
}

/**
 * Mutates ZAB messages for a Byzantine node. Nothing is signed, so one node can violate safety by sending
 * different transactions with the same zxid.
 */
export const zabMutator = {
  equivocate: (message) =>
    message.type === 'propose'
      ? { ...message, transactions: reorderTransactions(message.transactions) }
      : null,
} satisfies MessageMutator<ZabMessage>;

/**
 * Corrupts a list of transactions by reversing their commands while leaving the zxids in place. A single
 * transaction has the last byte of its command changed instead.
 */
function reorderTransactions(transactions: readonly Transaction[]): readonly Transaction[] {
  const commands = transactions.map(({ command }) => command);
  return transactions.map(({ zxid, command }) => {
    const other = commands.pop() ?? command;
    return { zxid, command: transactions.length > 1 ? other : flipLastBit(command) };
  });
}
