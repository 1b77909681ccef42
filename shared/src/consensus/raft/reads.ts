import type { PendingRead } from '../client/index.js';
import {
  canReadByLease,
  completeReadRound,
  extendLease,
  leaseMs,
  queryByLease,
  recordRoundStart,
  startReadRound,
} from '../log/index.js';
import { quorumValue } from './configuration.js';
import * as logs from './log.js';
import { progressOf } from './progress.js';
import { sendHeartbeat } from './replication.js';
import type { LeaderRole, RaftState } from './state.js';
import type { Step } from './step.js';

/**
 * Serves reads under the lease if possible, and otherwise queues them for the next ReadIndex round
 * (dissertation 6.4).
 */
export function addReads(step: Step, leader: LeaderRole, reads: readonly PendingRead[]): void {
  if (canReadByLease(step.state, leader.lease, step.now) && hasCommittedInTerm(step.state)) {
    return queryByLease(step, leader, reads, step.state.commitIndex);
  }
  leader.waiting.push(...reads);
  startRound(step, leader);
}

/** Starts a ReadIndex round by sending a heartbeat to all followers (dissertation 6.4, steps 1–3). */
export function startRound(step: Step, leader: LeaderRole): void {
  if (!hasCommittedInTerm(step.state) || !startReadRound(leader, step.state.commitIndex)) return;
  recordRoundStart(leader.lease, leader.round, step.now);
  for (const node of leader.others) sendHeartbeat(step, leader, node);
  confirmRound(step, leader);
}

/**
 * Finds the latest round that a quorum has acknowledged, extends the lease and serves that round's reads
 * (dissertation 6.4, steps 4–5).
 */
export function confirmRound(step: Step, leader: LeaderRole): void {
  const { configuration, self } = step.state;
  const confirmed = quorumValue(configuration, (node) =>
    node === self ? leader.round : progressOf(leader, node).round,
  );
  extendLease(leader.lease, confirmed, leaseMs(step.state.options));
  if (confirmed < leader.readRound) return;
  completeReadRound(step, leader);
  startRound(step, leader);
}

/**
 * Returns whether the leader has committed an entry of its own term. Until then its commit index may be
 * stale, so reads must wait.
 */
function hasCommittedInTerm({ log, commitIndex, currentTerm }: RaftState): boolean {
  return logs.termAt(log, commitIndex) === currentTerm;
}
