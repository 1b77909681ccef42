import { type Index, note, type StepContext } from '../../core/index.js';
import type { OpenRequests, PendingRead } from '../client/index.js';

/**
 * The client requests that a leader has not yet answered. Reads bypass the log using ReadIndex (Raft
 * dissertation, section 6.4): each waits for a heartbeat round that starts after it arrives. A quorum's
 * acknowledgement proves that no other leader had committed anything when the round started.
 */
export type LeaderRequests = OpenRequests & {
  waiting: PendingRead[];
  confirming: PendingRead[];
  readIndex: Index;
  /** The heartbeat round that the `confirming` reads wait for. `round` is the latest round started. */
  readRound: number;
  round: number;
};

export function createLeaderRequests(): LeaderRequests {
  return { writes: [], waiting: [], confirming: [], queries: [], readIndex: 0, readRound: 0, round: 0 };
}

/**
 * Starts one confirmation round for all waiting reads, unless a round is in progress. Returns true if the
 * caller must now send heartbeats.
 */
export function startReadRound(leader: LeaderRequests, commitIndex: Index): boolean {
  if (leader.waiting.length === 0 || leader.confirming.length > 0) return false;
  leader.round += 1;
  leader.readRound = leader.round;
  leader.readIndex = commitIndex;
  leader.confirming = leader.waiting;
  leader.waiting = [];
  return true;
}

type Step<Message> = StepContext<{ nextQuery: number }, Message>;

/** Queries the store at the read index for the reads whose round a quorum has acknowledged. */
export function completeReadRound<Message>(step: Step<Message>, leader: LeaderRequests): void {
  query(step, leader, leader.confirming, leader.readIndex);
  leader.confirming = [];
}

/**
 * Code of the note that a leader emits when it serves reads under its lease. The trace checker uses it to
 * detect stale reads.
 */
export const leaseReadNote = 'read-by-lease';

/** Serves reads without a confirmation round. The caller must hold a valid lease. */
export function queryByLease<Message>(
  step: Step<Message>,
  leader: LeaderRequests,
  reads: readonly PendingRead[],
  atIndex: Index,
): void {
  const [first] = reads;
  if (first === undefined) return;
  note(step, leaseReadNote, { index: atIndex, client: first.client });
  query(step, leader, reads, atIndex);
}

export function query<Message>(
  { state, effects }: Step<Message>,
  { queries }: Pick<LeaderRequests, 'queries'>,
  reads: readonly PendingRead[],
  atIndex: Index,
): void {
  for (const { client, request, operation } of reads) {
    const query = state.nextQuery++;
    queries.push({ query, client, request });
    effects.push({ type: 'query', query, operation, atIndex });
  }
}
