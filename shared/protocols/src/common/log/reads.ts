import { addReason, addTraceNote, type Index, type NodeId, type StepContext } from '../../core/index.js';
import type { ClientReason, PendingRead, UnansweredRequests } from '../client/index.js';

/**
 * The code of the trace event that a leader records when it serves reads under its lease. The trace checker
 * uses it to detect stale reads.
 */
export const leaseReadTraceCode = 'read-by-lease';
/** The same for reads that a leader serves at once because the rule `confirm-reads` is switched off. */
export const unconfirmedReadTraceCode = 'read-unconfirmed';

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
  /** Number of servers whose acknowledgement of `readRound` the trace has reported, including the leader. */
  confirmations: number;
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
    confirmations: 0,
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
  leader.confirmations = 1;
  leader.readIndex = commitIndex;
  leader.confirming = leader.waiting;
  leader.waiting = [];
  return true;
}

type Step<Message> = StepContext<{ nextQuery: number }, Message>;

/**
 * Reports what has become of the reads that a leader has just queued for `client`. `needed` is the size of a quorum.
 * `isReady` is false while the leader may not start a round, because its commit index may be stale.
 */
export function explainQueuedReads<Message>(
  step: Step<Message>,
  { waiting, confirming }: LeaderPendingRequests,
  client: NodeId,
  needed: number | null,
  isReady: boolean,
): ClientReason {
  if (waiting.length + confirming.length === 0) return { code: 'read-confirmed', client, confirmed: 1 };
  const held = { client, confirmed: 1, needed };
  addTraceNote(step, 'read-held', held);
  return isReady ? { code: 'read-held', ...held } : { code: 'read-awaits-commit', client };
}

/** Reports that `confirmed` servers, which are not yet a quorum, have acknowledged the current round of reads. */
export function reportReadConfirmations<Message>(
  step: Step<Message>,
  leader: LeaderPendingRequests,
  confirmed: number,
  needed: number | null,
): void {
  const [first] = leader.confirming;
  if (first === undefined || confirmed <= leader.confirmations) return;
  leader.confirmations = confirmed;
  const held = { client: first.client, confirmed, needed };
  addTraceNote(step, 'read-held', held);
  addReason(step, { code: 'read-held', ...held } satisfies ClientReason);
}

/**
 * Executes the waiting reads once a quorum, here of `confirmed` servers, has acknowledged their heartbeat round,
 * which confirms the leadership (ReadIndex).
 */
export function completeReadIndexRound<Message>(
  step: Step<Message>,
  leader: LeaderPendingRequests,
  confirmed: number,
): void {
  const [first] = leader.confirming;
  if (first === undefined) return;
  const served = { client: first.client, confirmed };
  addTraceNote(step, 'read-confirmed', {
    ...served,
    index: leader.readIndex,
    waiting: leader.waiting.length,
  });
  addReason(step, { code: 'read-confirmed', ...served } satisfies ClientReason);
  queryStoreForReads(step, leader, leader.confirming, leader.readIndex);
  leader.confirming = [];
}

/** Serves reads without first confirming the leadership with a quorum. That is safe only under a valid lease. */
export function serveReadsLocally<Message>(
  step: Step<Message>,
  leader: LeaderPendingRequests,
  reads: readonly PendingRead[],
  atIndex: Index,
  traceCode = leaseReadTraceCode,
): void {
  const [first] = reads;
  if (first === undefined) return;
  addTraceNote(step, traceCode, { index: atIndex, client: first.client });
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
