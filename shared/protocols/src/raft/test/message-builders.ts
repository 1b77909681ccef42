import type { Epoch, Index } from '../../core/index.js';
import type { LogEntry } from '../log.js';
import type { AppendEntries, RaftMessage, RequestVote } from '../messages.js';

export function makeAppendEntries(
  entries: readonly LogEntry[],
  { term = 1, prevLogIndex = 0, prevLogTerm = 0, leaderCommit = 0, round = 0 } = {},
): AppendEntries {
  return { type: 'appendEntries', term, prevLogIndex, prevLogTerm, entries, leaderCommit, round };
}

export function makeAppendSuccess(matchIndex: Index, term: Epoch, round = 0): RaftMessage {
  return { type: 'appendEntriesResponse', success: true, term, matchIndex, round };
}

export function makeAppendRejection(
  term: Epoch,
  prevLogIndex: Index,
  conflictTerm: Epoch | null,
  conflictIndex: Index,
  round = 0,
): RaftMessage {
  const conflict = { prevLogIndex, conflictTerm, conflictIndex };
  return { type: 'appendEntriesResponse', success: false, term, ...conflict, round };
}

export function makeVoteRequest(term: Epoch, lastLogIndex = 0, lastLogTerm = 0): RequestVote {
  return { type: 'requestVote', term, lastLogIndex, lastLogTerm, leadershipTransfer: false };
}

export function makeVoteResponse(term: Epoch, voteGranted = true): RaftMessage {
  return { type: 'requestVoteResponse', term, voteGranted };
}
