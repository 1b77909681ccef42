import { describeClientMessage } from '../common/client/index.js';
import type { MessageDisplayInfo } from '../core/index.js';
import type { RaftMessage } from './messages.js';

/** Summarises a Raft message for display. */
export function describeRaftMessage(message: RaftMessage): MessageDisplayInfo {
  const { type } = message;
  const kind = type.charAt(0).toUpperCase() + type.slice(1);
  switch (message.type) {
    case 'requestPreVote':
    case 'requestVote': {
      const { lastLogIndex, lastLogTerm } = message;
      return { kind, epoch: message.term, entries: 0, summary: { lastLogIndex, lastLogTerm } };
    }
    case 'requestPreVoteResponse':
    case 'requestVoteResponse':
      return {
        kind,
        epoch: message.term,
        entries: 0,
        answer: message.voteGranted ? 'yes' : 'no',
        summary: {},
      };
    case 'timeoutNow':
      return { kind, epoch: message.term, entries: 0, summary: {} };
    case 'appendEntries': {
      const { prevLogIndex, prevLogTerm, leaderCommit } = message;
      const summary = { prevLogIndex, prevLogTerm, leaderCommit };
      return { kind, epoch: message.term, entries: message.entries.length, summary };
    }
    case 'appendEntriesResponse': {
      if (message.success) {
        const { matchIndex } = message;
        return { kind, epoch: message.term, entries: 0, answer: 'yes', summary: { matchIndex } };
      }
      const { conflictTerm, conflictIndex } = message;
      return {
        kind,
        epoch: message.term,
        entries: 0,
        answer: 'no',
        summary: { conflictTerm, conflictIndex },
      };
    }
    case 'installSnapshot': {
      const { lastIncludedIndex, lastIncludedTerm } = message;
      return { kind, epoch: message.term, entries: 0, summary: { lastIncludedIndex, lastIncludedTerm } };
    }
    case 'installSnapshotResponse':
      return { kind, epoch: message.term, entries: 0, summary: { matchIndex: message.matchIndex } };
    case 'clientRequests':
    case 'controlRequest':
    case 'clusterServers':
    case 'clientResponses':
      return describeClientMessage(message);
  }
}
