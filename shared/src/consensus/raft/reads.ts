import type { PendingRead } from '../client/index.js';
import {
  beginReads,
  canReadByLease,
  endReads,
  extendLease,
  leaseMs,
  queryByLease,
  timeRound,
} from '../log/index.js';
import { reachedByQuorum } from './configuration.js';
import * as logs from './log.js';
import { progressOf } from './progress.js';
import { sendHeartbeat } from './replication.js';
import type { LeaderRole, RaftState } from './state.js';
import type { Step } from './step.js';

/** Takes reads; they wait for a round of their own that begins after they came (dissertation 6.4), unless a lease holds. */
export function addReads(step: Step, leader: LeaderRole, reads: readonly PendingRead[]): void {
  if (canReadByLease(step.state, leader.lease, step.now) && knowsCommitted(step.state)) {
    return queryByLease(step, leader, reads, step.state.commitIndex);
  }
  leader.waiting.push(...reads);
  startRound(step, leader);
}

/** ReadIndex, steps 1-3: a round is a heartbeat to everybody, counted by its echoes. */
export function startRound(step: Step, leader: LeaderRole): void {
  if (!knowsCommitted(step.state) || !beginReads(leader, step.state.commitIndex)) return;
  timeRound(leader.lease, leader.round, step.now);
  for (const node of leader.others) sendHeartbeat(step, leader, node);
  confirmRound(step, leader);
}

/** Steps 4-5: the newest round that a quorum has echoed. */
export function confirmRound(step: Step, leader: LeaderRole): void {
  const { configuration, self } = step.state;
  const confirmed = reachedByQuorum(configuration, (node) =>
    node === self ? leader.round : progressOf(leader, node).round,
  );
  extendLease(leader.lease, confirmed, leaseMs(step.state.options));
  if (confirmed < leader.readRound) return;
  endReads(step, leader);
  startRound(step, leader);
}

/** A leader without a committed entry of its own term does not know yet what is committed, and holds its reads. */
function knowsCommitted({ log, commitIndex, currentTerm }: RaftState): boolean {
  return logs.termAt(log, commitIndex) === currentTerm;
}
