import {
  type ClientState,
  describeClientMessage,
  isForwardedRequest,
  leaderBasedClientProcess,
  permittedClientMessageSenders,
} from '../common/client/index.js';
import { unconfirmedReadTraceCode } from '../common/log/index.js';
import type { MessageDisplayInfo, PermittedSenderTable, Protocol, WrittenEntry } from '../core/index.js';
import type { LogEntry } from './log.js';
import { raftManifest } from './manifest.js';
import { parseMessage, type RaftMessage } from './messages.js';
import type { RaftOptions } from './options.js';
import { raftServer } from './raft.js';
import type { RaftState } from './state.js';

/**
 * Specifies which kind of node may send each type of Raft message. Servers outside the receiver's
 * configuration are allowed, because a lagging node may not yet know its leader as a member (Raft paper,
 * section 6).
 */
const senders: PermittedSenderTable<RaftMessage> = {
  ...permittedClientMessageSenders,
  controlRequest: 'participant',
  clusterServers: 'server',
  requestPreVote: 'server',
  requestPreVoteResponse: 'server',
  requestVote: 'server',
  requestVoteResponse: 'server',
  timeoutNow: 'server',
  appendEntries: 'server',
  appendEntriesResponse: 'server',
  installSnapshot: 'server',
  installSnapshotResponse: 'server',
};

/** The Raft protocol definition, as used by the runtime and the simulator. */
export const raft: Protocol<RaftState, ClientState, RaftMessage, RaftOptions> = {
  ...raftManifest,
  instances: {
    server: { ...raftManifest.instances.server, process: raftServer },
    client: { ...raftManifest.instances.client, process: leaderBasedClientProcess },
  },
  parseMessage,
  isSentOnRequest: isForwardedRequest,
  senderOf: ({ type }) => senders[type],
  describe: describeRaftMessage,
  entryIn: (write) => {
    if (write.kind !== 'append') return null;
    const entry = write.value as LogEntry;
    const written = { index: write.index, epoch: entry.term, command: getContent(entry) };
    if (entry.kind !== 'configuration') return written;
    const { voters, incoming, learners } = entry.configuration;
    return { ...written, members: [voters, incoming ?? [...voters, ...learners]] };
  },
  valueIn: (message) => {
    const last = message.type === 'appendEntries' ? message.entries.at(-1) : undefined;
    return last && getContent(last);
  },
  criticalTimeoutMs: ({ electionTimeoutMinMs }) => electionTimeoutMinMs,
  faultModel: {
    ...raftManifest.faultModel,
    // Without PreVote, a node that can send but not receive deposes every leader. Without checkQuorum, a
    // leader that cannot receive never steps down (dissertation 6.2, 9.6).
    links: ({ electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote, checkQuorum }) => ({
      // If the timeout range is narrower than the message delay, votes split in every term (dissertation
      // 9.3).
      roundTripMs: Math.min(electionTimeoutMinMs, electionTimeoutMaxMs - electionTimeoutMinMs) / 2,
      heartbeatMs,
      toleratesPartialConnectivity: preVote && checkQuorum,
    }),
  },
  invariants: {
    ...raftManifest.invariants,
    // These notes are evidence of double votes, of a second leader and of stale reads.
    contradictions: ['committed-entry-kept'],
    evidenceNotes: ['vote-granted', 'second-leader', unconfirmedReadTraceCode],
    quorumEvidenceNotes: ['read-held', 'read-confirmed'],
  },
};

function getContent(entry: LogEntry): WrittenEntry['command'] {
  if (entry.kind === 'command') return entry.command;
  return entry.kind === 'noop' ? 'no-op' : 'configuration';
}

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
