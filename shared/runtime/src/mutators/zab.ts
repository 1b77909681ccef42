import type { Transaction } from '@quorate/protocols/zab/history.js';
import type { ZabMessage } from '@quorate/protocols/zab/messages.js';
import { flipLastBit, type MessageMutator } from '../faults/index.js';

/**
 * Mutates ZAB messages for a Byzantine node. Nothing is signed, so one node can violate safety by sending
 * different transactions with the same zxid.
 */
export const zabMutator = {
  equivocate: (message) =>
    message.type === 'propose' ? { ...message, transactions: reorderCommands(message.transactions) } : null,
} satisfies MessageMutator<ZabMessage>;

/**
 * Corrupts a list of transactions by reversing their commands while leaving the zxids in place. A single
 * transaction has the last byte of its command changed instead.
 */
function reorderCommands(transactions: readonly Transaction[]): readonly Transaction[] {
  const commands = transactions.map(({ command }) => command);
  return transactions.map(({ zxid, command }) => {
    const other = commands.pop() ?? command;
    return { zxid, command: transactions.length > 1 ? other : flipLastBit(command) };
  });
}
