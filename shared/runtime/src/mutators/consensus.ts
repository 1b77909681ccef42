import { decodeLogCommand, encodeEnvelope } from '@quorate/protocols/commands';
import type { MultiPaxosMessage, SlotValue } from '@quorate/protocols/multi-paxos/messages.js';
import type { MultiPaxosState } from '@quorate/protocols/multi-paxos/state.js';
import type { PaxosMessage } from '@quorate/protocols/paxos/messages.js';
import type { LogEntry } from '@quorate/protocols/raft/log.js';
import type { RaftMessage } from '@quorate/protocols/raft/messages.js';
import type { RaftState } from '@quorate/protocols/raft/state.js';
import type { Transaction } from '@quorate/protocols/zab/history.js';
import type { ZabMessage } from '@quorate/protocols/zab/messages.js';
import type { ZabState } from '@quorate/protocols/zab/state.js';
import { flipLastBit, type MessageMutator, type MutationContext } from '../faults/index.js';
import { haveDifferentValues } from './values.js';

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
  equivocate(message, context) {
    if (message.type !== 'accept') return null;
    const log = (context.state as MultiPaxosState | undefined)?.log.entries ?? [];
    const forged = forgeCommand(
      message.values,
      log.map(({ value }) => value),
      context,
    );
    return { ...message, values: forged ? [forged] : reorderValues(message.values) };
  },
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
  equivocate(message, context) {
    if (message.type !== 'appendEntries') return null;
    const log = (context.state as RaftState | undefined)?.log.entries ?? [];
    const { entries } = message;
    const command = forgeCommand(entries.map(getCommand), log.map(getCommand), context);
    return {
      ...message,
      entries: command
        ? entries.map(({ term }) => ({ term, kind: 'command', command }))
        : reorderCommands(entries),
    };
  },
} satisfies MessageMutator<RaftMessage>;

function getCommand(entry: LogEntry): Uint8Array | null {
  return entry.kind === 'command' ? entry.command : null;
}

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
  equivocate(message, context) {
    if (message.type !== 'propose') return null;
    const history = (context.state as ZabState | undefined)?.history.entries ?? [];
    const { transactions } = message;
    const command = forgeCommand(
      transactions.map((each) => each.command),
      history.map((each) => each.command),
      context,
    );
    return {
      ...message,
      transactions: command
        ? transactions.map(({ zxid }) => ({ zxid, command }))
        : reorderTransactions(transactions),
    };
  },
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

/**
 * Returns the only command of a proposal with the value of another command in the `log`. It keeps the request's identity,
 * or the store would skip it as a duplicate. Returns null if there is no other value, or the run has batches.
 */
function forgeCommand(
  proposed: readonly (Uint8Array | null)[],
  log: readonly (Uint8Array | null)[],
  { isUnbatched }: Pick<MutationContext, 'isUnbatched'>,
): Uint8Array | null {
  const [command, ...rest] = proposed;
  if (isUnbatched !== true || !command || rest.length > 0) return null;
  const other = log.find((each) => each !== null && haveDifferentValues(command, each));
  const [envelope, source] = [decodeLogCommand(command), other && decodeLogCommand(other)];
  return envelope && source ? encodeEnvelope({ ...envelope, operation: source.operation }) : null;
}
