import type { LogEntry } from '@quorate/protocols/raft/log.js';
import type { RaftMessage } from '@quorate/protocols/raft/messages.js';
import type { MessageMutator } from '../faults/index.js';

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
