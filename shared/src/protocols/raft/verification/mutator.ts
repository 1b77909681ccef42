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
import type { LogEntry } from '../log.js';
import type { AppendEntries, RaftMessage, RequestPreVote, RequestVote } from '../messages.js';

/**
 * Corrupts the Raft messages that a Byzantine node sends. Raft does not tolerate Byzantine faults, so one
 * such node can violate safety.
 */
export const raftByzantineMutator: MessageMutator<RaftMessage> = {
  classify,
  recordProposal: () => undefined,
  mutate,
  voteFor,
  impersonate: () => null,
};

function classify(message: RaftMessage): MessageClassification {
  switch (message.type) {
    case 'appendEntries':
      return { kind: message.entries.length > 0 ? 'proposal' : 'other', leader: null };
    case 'appendEntriesResponse':
    case 'requestVoteResponse':
    case 'requestPreVoteResponse':
      return { kind: 'vote', leader: null };
    case 'requestVote':
    case 'requestPreVote':
      return { kind: 'view-change', leader: null };
    case 'clientResponses':
      return { kind: 'reply', leader: null };
    default:
      return { kind: 'other', leader: null };
  }
}

function mutate(
  message: RaftMessage,
  mutation: MutationKind,
  { random }: MutationContext,
): RaftMessage | null {
  switch (message.type) {
    case 'appendEntries':
      return mutateEntries(message, mutation, random);
    case 'appendEntriesResponse': {
      if (mutation !== 'alter-digest' || !message.success) return null;
      return { ...message, matchIndex: message.matchIndex + nextInt(random, 1, 3) };
    }
    case 'requestVoteResponse':
    case 'requestPreVoteResponse':
      return mutation === 'alter-digest' ? { ...message, voteGranted: !message.voteGranted } : null;
    case 'requestVote':
    case 'requestPreVote':
      return mutation === 'omit' ? withInflatedLog(message) : null;
    case 'clientResponses':
      return mutation === 'alter-result' ? corruptResponses(message, random) : null;
    default:
      return null;
  }
}

/**
 * Makes a vote request claim a longer and newer log than the candidate has. Electing it may lose committed
 * entries (section 5.4.1).
 */
function withInflatedLog<Request extends RequestVote | RequestPreVote>(message: Request): Request {
  const { term, lastLogTerm, lastLogIndex } = message;
  return { ...message, lastLogTerm: Math.max(lastLogTerm, term - 1), lastLogIndex: lastLogIndex + 1_000 };
}

/** Returns an AppendEntries with the same terms and indexes, but with reordered or corrupted commands. */
function mutateEntries(
  message: AppendEntries,
  mutation: MutationKind,
  random: RandomState,
): RaftMessage | null {
  const { entries } = message;
  if (entries.length === 0) return null;
  if (mutation === 'alter-digest')
    return { ...message, entries: entries.map((entry) => corrupted(entry, random)) };
  return mutation === 'reorder' ? { ...message, entries: reorderCommands(entries) } : null;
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

function corrupted(entry: LogEntry, random: RandomState): LogEntry {
  return entry.kind === 'command' ? { ...entry, command: corruptBytes(entry.command, random) } : entry;
}

/**
 * Returns the replies of a Byzantine server that grants every vote request and acknowledges every
 * AppendEntries without checking it.
 */
function voteFor(message: RaftMessage): readonly RaftMessage[] {
  switch (message.type) {
    case 'requestVote':
      return [{ type: 'requestVoteResponse', term: message.term, voteGranted: true }];
    case 'appendEntries': {
      const { term, prevLogIndex, entries, round } = message;
      const matchIndex = prevLogIndex + entries.length;
      return [{ type: 'appendEntriesResponse', success: true, term, matchIndex, round }];
    }
    default:
      return [];
  }
}
