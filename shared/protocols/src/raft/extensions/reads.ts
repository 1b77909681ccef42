import type { PendingRead } from '../../common/client/index.js';
import {
  completeReadIndexRound,
  explainQueuedReads,
  reportReadConfirmations,
  serveReadsLocally,
  startReadRound,
  unconfirmedReadTraceCode,
} from '../../common/log/index.js';
import { isRuleDisabled, type NodeId } from '../../core/index.js';
import { getAllVoters, getQuorumSize, isQuorum } from '../configuration.js';
import * as logs from '../log.js';
import { getFollowerProgress } from '../progress.js';
import { sendHeartbeat } from '../replication.js';
import type { RaftReason } from '../rules.js';
import type { LeaderRole, RaftState } from '../state.js';
import type { RaftStepContext } from '../step.js';

/** Queues reads for the next ReadIndex round (dissertation 6.4). */
export function queueReads(
  step: RaftStepContext,
  leader: LeaderRole,
  client: NodeId,
  reads: readonly PendingRead[],
): RaftReason {
  const { state } = step;
  if (isRuleDisabled(state, 'confirm-reads')) {
    serveReadsLocally(step, leader, reads, state.commitIndex, unconfirmedReadTraceCode);
    return { code: 'read-unconfirmed', client, index: state.commitIndex };
  }
  leader.waiting.push(...reads);
  startReadIndexRound(step, leader);
  return explainQueuedReads(step, leader, client, getQuorumSize(state), hasCommittedInTerm(state));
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
  const hasConfirmed = (node: NodeId): boolean =>
    node === self || getFollowerProgress(leader, node).round >= leader.readRound;
  const confirmed = getAllVoters(configuration).filter(hasConfirmed).length;
  if (!isQuorum(step.state, hasConfirmed))
    return reportReadConfirmations(step, leader, confirmed, getQuorumSize(step.state));
  completeReadIndexRound(step, leader, confirmed);
  startReadIndexRound(step, leader);
}

/**
 * Returns whether the leader has committed an entry of its own term. Until then its commit index may be
 * stale, so reads must wait.
 */
function hasCommittedInTerm({ log, commitIndex, currentTerm }: RaftState): boolean {
  return logs.getTermAtIndex(log, commitIndex) === currentTerm;
}
