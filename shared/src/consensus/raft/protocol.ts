import type { Protocol, Senders } from '../../core/index.js';
import { type ClientState, clientSenders, leaderClient } from '../client/index.js';
import { canReadByLease, leaseBound, readByLease } from '../log/index.js';
import { describe } from './describe.js';
import { drawOptions } from './draw-options.js';
import { facts } from './facts.js';
import { forgery } from './forge.js';
import { RaftChecker } from './invariants.js';
import type { LogEntry } from './log.js';
import { parseMessage, type RaftMessage } from './messages.js';
import type { RaftOptions } from './options.js';
import { raftServer } from './raft.js';
import { salvage } from './salvage.js';
import type { RaftState } from './state.js';

/** A server need not be in the receiver's configuration: a lagging node has to follow a leader that joined later (section 6). */
const senders: Senders<RaftMessage> = {
  ...clientSenders,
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

/** Raft, as host and simulator know it. */
export const raft: Protocol<RaftState, ClientState, RaftMessage, RaftOptions> = {
  ...facts,
  instances: {
    server: { ...facts.instances.server, process: raftServer },
    client: { ...facts.instances.client, process: leaderClient },
  },
  parseMessage,
  senderOf: ({ type }) => senders[type],
  forgery: { ...facts.forgery, ...forgery },
  describe,
  entryIn: (write) => {
    if (write.kind !== 'append') return null;
    const entry = write.value as LogEntry;
    return entry.kind === 'command'
      ? { index: write.index, reign: entry.term, command: entry.command }
      : null;
  },
  salvage,
  bears: {
    clocks: leaseBound,
    // Who hears no leader and is heard deposes each one without pre-votes, and without checkQuorum a leader that hears nobody stays (6.2, 9.6).
    links: ({ electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote, checkQuorum }) => ({
      // Timeouts that lie closer together than messages take split the votes, term after term (9.3).
      roundTripMs: Math.min(electionTimeoutMinMs, electionTimeoutMaxMs - electionTimeoutMinMs) / 2,
      heartbeatMs,
      halfLinks: preVote && checkQuorum,
    }),
    drawOptions,
  },
  rules: {
    ...facts.rules,
    createChecker: (voters) => new RaftChecker(voters),
    holdsLease: (state, now) => state.role.name === 'leader' && canReadByLease(state, state.role.lease, now),
    // One vote a term, at most one leader in it, and nothing old.
    provingNotes: ['vote-granted', 'second-leader', readByLease],
  },
};
