import { addTraceNote, type NodeId } from '../../core/index.js';
import { stepDown } from '../follower.js';
import * as logs from '../log.js';
import { getFollowerProgress, getReplicatedIndex, isRecentlyActive } from '../progress.js';
import { replicateToFollower } from '../replication.js';
import { addAdminRequester, finishTransfer, respondToAdminRequest } from '../requests.js';
import type { AdminRequestId, LeaderRole, LeadershipTransfer } from '../state.js';
import { type RaftStepContext, send } from '../step.js';

/**
 * Handles a request to transfer leadership to `to` (dissertation 3.10). It succeeds immediately if `to` is
 * already the leader.
 */
export function onTransferLeadership(
  step: RaftStepContext,
  leader: LeaderRole,
  requester: AdminRequestId,
  to: NodeId,
): void {
  const { configuration, self, transferResults } = step.state;
  // Every attempt blocks writes, so a client that receives no responses must not start one per retransmission.
  const cached = transferResults.find(
    ({ client, request }) => client === requester.client && request === requester.request,
  );
  if (cached !== undefined) return respondToAdminRequest(step, [requester], cached.outcome);
  const { transfer } = leader;
  const { voters, incoming } = configuration;
  if (!(incoming ?? voters).includes(to)) return respondToAdminRequest(step, [requester], 'bad-voters');
  if (transfer === null) {
    if (to === self) respondToAdminRequest(step, [requester], 'done');
    else beginTransfer(step, leader, to, [requester]);
  } else if (transfer.to !== to) respondToAdminRequest(step, [requester], 'change-in-progress');
  else if (!addAdminRequester(transfer.requesters, requester))
    respondToAdminRequest(step, [requester], 'busy');
}

/** Starts a leadership transfer. The leader accepts no writes while the target catches up. */
function beginTransfer(
  step: RaftStepContext,
  leader: LeaderRole,
  to: NodeId,
  requesters: AdminRequestId[],
): void {
  const deadlineAt = step.now + step.state.options.electionTimeoutMaxMs;
  leader.transfer = { to, requesters, deadlineAt, timeoutNowSent: false };
  addTraceNote(step, 'transfer-began', { to });
  advanceLeadershipTransfer(step, leader, leader.transfer);
}

/** Replicates the log to the transfer's target, and sends it TimeoutNow once it has every entry. */
export function advanceLeadershipTransfer(
  step: RaftStepContext,
  leader: LeaderRole,
  transfer: LeadershipTransfer,
): void {
  if (transfer.timeoutNowSent) return;
  const matchIndex = getReplicatedIndex(getFollowerProgress(leader, transfer.to));
  if (matchIndex < logs.lastIndex(step.state.log)) replicateToFollower(step, leader, transfer.to);
  else sendTimeoutNow(step, transfer);
}

function sendTimeoutNow(step: RaftStepContext, transfer: LeadershipTransfer): void {
  transfer.timeoutNowSent = true;
  send(step, transfer.to, { type: 'timeoutNow', term: step.state.currentTerm });
}

/**
 * Resends TimeoutNow on each heartbeat, and aborts the transfer if the target has not taken over within an
 * election timeout.
 */
export function retryOrAbortTransfer(step: RaftStepContext, leader: LeaderRole): void {
  const { transfer } = leader;
  if (transfer === null) return;
  if (step.now < transfer.deadlineAt) {
    if (transfer.timeoutNowSent) sendTimeoutNow(step, transfer);
    return;
  }
  leader.transfer = null;
  addTraceNote(step, 'transfer-aborted', { to: transfer.to });
  finishTransfer(step, transfer.requesters, 'not-transferred');
}

/**
 * Hands leadership to the most up-to-date responsive voter, once this leader has been removed from the
 * cluster (Raft dissertation, section 4.2.2). If it has already tried that, it steps down instead.
 */
export function handOverLeadership(step: RaftStepContext, leader: LeaderRole): void {
  const { configuration } = step.state;
  const match = (node: NodeId): number =>
    isRecentlyActive(step, leader, node) ? getReplicatedIndex(getFollowerProgress(leader, node)) : 0;
  const [best] = [...configuration.voters].sort((a, b) => match(b) - match(a));
  if (leader.handedOver || best === undefined) return stepDown(step, 'removed');
  leader.handedOver = true;
  beginTransfer(step, leader, best, []);
}
