import {
  type ClientState,
  isForwardedRequest,
  leaderBasedClientProcess,
  permittedClientMessageSenders,
} from '../common/client/index.js';
import type { PermittedSenderTable, Protocol, WrittenEntry } from '../core/index.js';
import { describeRaftMessage } from './describe.js';
import type { LogEntry } from './log.js';
import { manifest } from './manifest.js';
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
  ...manifest,
  instances: {
    server: { ...manifest.instances.server, process: raftServer },
    client: { ...manifest.instances.client, process: leaderBasedClientProcess },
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
    // Without PreVote, a node that can send but not receive deposes every leader. Without checkQuorum, a
    // leader that cannot receive never steps down (dissertation 6.2, 9.6).
    links: ({ electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote, checkQuorum }) => ({
      // If the timeout range is narrower than the message delay, votes split in every term (dissertation
      // 9.3).
      roundTripMs: Math.min(electionTimeoutMinMs, electionTimeoutMaxMs - electionTimeoutMinMs) / 2,
      heartbeatMs,
      toleratesPartialConnectivity: preVote && checkQuorum,
    }),
    smallLimits: { snapshotEveryEntries: 32, snapshotTrailingEntries: 16 },
  },
  invariants: {
    ...manifest.invariants,
    // These notes are evidence of double votes and of a second leader.
    evidenceNotes: ['vote-granted', 'second-leader'],
  },
  cost: {
    messagesPerCommand: (n) => 2 * (n - 1),
    delays: [2, 4],
    quietOptions: { heartbeatMs: 10_000, electionTimeoutMinMs: 30_000, electionTimeoutMaxMs: 60_000 },
  },
};

function getContent(entry: LogEntry): WrittenEntry['command'] {
  if (entry.kind === 'command') return entry.command;
  return entry.kind === 'noop' ? 'no-op' : 'configuration';
}
