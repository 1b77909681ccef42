import type { PendingRead } from '../../common/client/index.js';
import { completeReadIndexRound, startReadRound } from '../../common/log/index.js';
import { computeQuorumValue } from '../configuration.js';
import * as logs from '../log.js';
import { getFollowerProgress } from '../progress.js';
import { sendHeartbeat } from '../replication.js';
import type { LeaderRole, RaftState } from '../state.js';
import type { RaftStepContext } from '../step.js';

/** Queues reads for the next ReadIndex round (dissertation 6.4). */
export function queueReads(step: RaftStepContext, leader: LeaderRole, reads: readonly PendingRead[]): void {
  leader.waiting.push(...reads);
  startReadIndexRound(step, leader);
}

/** Starts a ReadIndex round by sending a heartbeat to all followers (dissertation 6.4, steps 1–3). */
export function startReadIndexRound(step: RaftStepContext, leader: LeaderRole): void {
  if (!hasCommittedInTerm(step.state) || !startReadRound(leader, step.state.commitIndex)) return;
  for (const node of leader.others) sendHeartbeat(step, leader, node);
  confirmReadIndexRound(step, leader);
}

/**
 * Serves the reads that were waiting for a quorum to confirm this node's leadership (ReadIndex; Raft
 * dissertation, section 6.4).
 */
export function confirmReadIndexRound(step: RaftStepContext, leader: LeaderRole): void {
  const { configuration, self } = step.state;
  const confirmed = computeQuorumValue(configuration, (node) =>
    node === self ? leader.round : getFollowerProgress(leader, node).round,
  );
  if (confirmed < leader.readRound) return;
  completeReadIndexRound(step, leader);
  startReadIndexRound(step, leader);
}

/**
 * Returns whether the leader has committed an entry of its own term. Until then its commit index may be
 * stale, so reads must wait.
 */
function hasCommittedInTerm({ log, commitIndex, currentTerm }: RaftState): boolean {
  return logs.getTermAtIndex(log, commitIndex) === currentTerm;
}
