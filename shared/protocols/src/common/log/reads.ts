import { addTraceNote, type Index, type StepContext } from '../../core/index.js';
import type { PendingRead, UnansweredRequests } from '../client/index.js';

/**
 * The code of the trace event that a leader records when it serves reads under its lease. The trace checker
 * uses it to detect stale reads.
 */
export const leaseReadTraceCode = 'read-by-lease';

/**
 * The client requests that a leader has not yet answered. Reads do not enter the log. Each waits until a
 * quorum acknowledges a later heartbeat, which confirms that this server is still the leader (ReadIndex; Raft
 * dissertation, section 6.4).
 */
export type LeaderPendingRequests = UnansweredRequests & {
  waiting: PendingRead[];
  confirming: PendingRead[];
  readIndex: Index;
  /**
   * The number of the heartbeat round that a quorum must acknowledge before the reads in `confirming` can be
   * served.
   */
  readRound: number;
  round: number;
};

export function createLeaderPendingRequests(): LeaderPendingRequests {
  return {
    writes: [],
    recentWrites: [],
    waiting: [],
    confirming: [],
    queries: [],
    readIndex: 0,
    readRound: 0,
    round: 0,
  };
}

/**
 * Starts one heartbeat round to confirm the leadership for all waiting reads, unless a round is in progress.
 * Returns true if the caller must now send heartbeats.
 */
export function startReadRound(leader: LeaderPendingRequests, commitIndex: Index): boolean {
  if (leader.waiting.length === 0 || leader.confirming.length > 0) return false;
  leader.round += 1;
  leader.readRound = leader.round;
  leader.readIndex = commitIndex;
  leader.confirming = leader.waiting;
  leader.waiting = [];
  return true;
}

type Step<Message> = StepContext<{ nextQuery: number }, Message>;

/**
 * Executes the waiting reads once a quorum has acknowledged their heartbeat round, which confirms the
 * leadership (ReadIndex).
 */
export function completeReadIndexRound<Message>(step: Step<Message>, leader: LeaderPendingRequests): void {
  queryStoreForReads(step, leader, leader.confirming, leader.readIndex);
  leader.confirming = [];
}

/** Serves reads without first confirming the leadership with a quorum. The caller must hold a valid lease. */
export function serveReadsUnderLease<Message>(
  step: Step<Message>,
  leader: LeaderPendingRequests,
  reads: readonly PendingRead[],
  atIndex: Index,
): void {
  const [first] = reads;
  if (first === undefined) return;
  addTraceNote(step, leaseReadTraceCode, { index: atIndex, client: first.client });
  queryStoreForReads(step, leader, reads, atIndex);
}

function queryStoreForReads<Message>(
  { state, effects }: Step<Message>,
  { queries }: LeaderPendingRequests,
  reads: readonly PendingRead[],
  atIndex: Index,
): void {
  for (const { client, request, operation } of reads) {
    const query = state.nextQuery++;
    queries.push({ query, client, request });
    effects.push({ type: 'query', query, operation, atIndex });
  }
}
