import {
  acceptClientRequests,
  type ClientRequest,
  type ClientRequests,
  type LeaderCapacity,
  notifyLocalClientOfLeader,
  recordPendingWrites,
} from '../common/client/index.js';
import { createLeaderPendingRequests } from '../common/log/index.js';
import { addTraceNote, type Index, isRuleDisabled, type NodeId } from '../core/index.js';
import { computeQuorumValue, getAllVoters, getQuorumSize, isQuorum } from './configuration.js';
import {
  advanceLearnerCatchUp,
  advanceOrAbortReconfiguration,
  advanceReconfiguration,
} from './extensions/membership.js';
import { confirmReadIndexRound, queueReads, startReadIndexRound } from './extensions/reads.js';
import { advanceLeadershipTransfer, retryOrAbortTransfer } from './extensions/transfer.js';
import { stepDown } from './follower.js';
import * as logs from './log.js';
import type { AppendEntriesRejected, AppendEntriesResponse, InstallSnapshotResponse } from './messages.js';
import {
  enterProbeMode,
  getFollowerProgress,
  getReplicatedIndex,
  isRecentlyActive,
  pauseReplication,
} from './progress.js';
import {
  appendAsLeader,
  ensureEntryOfCurrentTerm,
  needsHeartbeat,
  onAppendEntriesRejected,
  pauseReplicationIfUnresponsive,
  recordFollowerMatchIndex,
  replicateToAllFollowers,
  replicateToFollower,
  sendHeartbeat,
  syncProgressWithConfiguration,
} from './replication.js';
import { respondToLeadershipTransfer } from './requests.js';
import type { RaftReason } from './rules.js';
import type { LeaderRole, RaftFollowerProgress } from './state.js';
import {
  commitTimerName,
  commitUpTo,
  electionTimerName,
  explain,
  heartbeatTimerName,
  type RaftStepContext,
} from './step.js';

/**
 * Converts to leader (section 5.2) and by default appends a no-op. A new leader knows the commit index only
 * after committing an entry of its own term (section 8).
 */
export function becomeLeader(step: RaftStepContext): void {
  const { state } = step;
  const { self, log, commitIndex } = state;
  const leader: LeaderRole = {
    name: 'leader',
    others: [],
    progress: {},
    ...createLeaderPendingRequests(),
    heartbeatDueAt: step.now + state.options.heartbeatMs,
    noticeIndex: null,
    uncommittedBytes: logs.sumEntryBytesInRange(log, commitIndex, logs.lastIndex(log)),
    change: null,
    transfer: null,
    handedOver: false,
  };
  state.role = leader;
  state.leader = self;
  notifyLocalClientOfLeader(step);
  respondToLeadershipTransfer(step);
  step.effects.push({ type: 'cancelTimer', timer: electionTimerName });
  step.effects.push({ type: 'setTimer', timer: heartbeatTimerName, afterMs: state.options.heartbeatMs });
  syncProgressWithConfiguration(step, leader);
  const { leaderNoOp } = state.options;
  if (leaderNoOp === 'always' || (leaderNoOp === 'if-uncommitted' && logs.lastIndex(log) > commitIndex))
    ensureEntryOfCurrentTerm(step, leader);
  else for (const node of leader.others) sendHeartbeat(step, leader, node);
}

/**
 * Sends heartbeats, steps down if no quorum has responded recently (dissertation 6.2), and checks on any
 * transfer or reconfiguration in progress.
 */
export function onHeartbeatTimeout(step: RaftStepContext, leader: LeaderRole): void {
  const { options } = step.state;
  if (options.checkQuorum && !isQuorum(step.state, (node) => isRecentlyActive(step, leader, node))) {
    return stepDown(step, 'no-quorum');
  }
  // A user who fires the timer early expects a heartbeat to every follower. The margin covers rounding.
  const isEarly = step.now + 1 < leader.heartbeatDueAt;
  leader.heartbeatDueAt = step.now + options.heartbeatMs;
  step.effects.push({ type: 'setTimer', timer: heartbeatTimerName, afterMs: options.heartbeatMs });
  leader.round += 1;
  for (const node of leader.others) {
    pauseReplicationIfUnresponsive(step, getFollowerProgress(leader, node));
    if (isEarly || needsHeartbeat(step, leader, node)) sendHeartbeat(step, leader, node);
  }
  retryOrAbortTransfer(step, leader);
  advanceOrAbortReconfiguration(step, leader);
}

/**
 * Handles a batch of client requests. Its writes are appended together, then persisted and replicated in
 * parallel (dissertation 10.2.1).
 */
export function onClientRequests(
  step: RaftStepContext,
  leader: LeaderRole,
  message: ClientRequests,
): RaftReason {
  const { client, requests } = message;
  const { writes, reads, reason } = acceptClientRequests(
    step,
    leader,
    client,
    requests,
    remainingCapacity(step, leader),
  );
  propose(step, leader, client, writes);
  // Reads wait for a commit in this term, and so do writes that were refused because too much is uncommitted.
  ensureEntryOfCurrentTerm(step, leader);
  return reads.length > 0 ? queueReads(step, leader, client, reads) : reason;
}

/**
 * Returns how many more requests the leader can accept. It accepts no writes during a leadership transfer.
 */
function remainingCapacity(
  { state }: RaftStepContext,
  { uncommittedBytes, transfer }: LeaderRole,
): LeaderCapacity {
  const { log, commitIndex, options } = state;
  const { pendingRequestsMax: maxPending, uncommittedEntriesMax, uncommittedBytesMax } = options;
  const uncommitted = logs.lastIndex(log) - commitIndex;
  return {
    maxPending,
    writes: transfer === null ? uncommittedEntriesMax - uncommitted : 0,
    bytes: uncommittedBytesMax - uncommittedBytes,
    commitIndex,
  };
}

function propose(
  step: RaftStepContext,
  leader: LeaderRole,
  client: NodeId,
  writes: readonly ClientRequest[],
): void {
  if (writes.length === 0) return;
  const { log, currentTerm: term } = step.state;
  recordPendingWrites(leader, client, writes, logs.lastIndex(log) + 1);
  appendAsLeader(
    step,
    leader,
    writes.map(({ body }) => ({ term, kind: 'command', command: body })),
  );
  replicateToAllFollowers(step, leader);
}

export function onAppendEntriesResponse(
  step: RaftStepContext,
  leader: LeaderRole,
  from: NodeId,
  message: AppendEntriesResponse,
): RaftReason {
  const progress = getFollowerProgress(leader, from);
  progress.lastResponseAt = step.now;
  // Even a rejection in this term confirms that the follower recognises this leader.
  progress.round = Math.max(progress.round, Math.min(message.round, leader.round));
  const reason = message.success
    ? onAcknowledgement(step, leader, progress, message.matchIndex)
    : onRejection(step, from, progress, message);
  replicateToFollower(step, leader, from);
  confirmReadIndexRound(step, leader);
  advancePendingChanges(step, leader, from);
  return reason;
}

/** Records that a follower's log matches up to `matchIndex`, and commits what a quorum now stores. */
function onAcknowledgement(
  step: RaftStepContext,
  leader: LeaderRole,
  progress: RaftFollowerProgress,
  matchIndex: Index,
): RaftReason {
  const { state } = step;
  recordFollowerMatchIndex(state, leader, progress, matchIndex);
  const reason = advanceCommit(step, leader);
  if (reason !== null) return reason;
  const index = getReplicatedIndex(progress);
  if (index <= state.commitIndex) return { code: 'nothing-new' };
  const copies = listHolders(step, leader, index).length;
  return { code: 'too-few-copies', index, copies, needed: getQuorumSize(state) };
}

function onRejection(
  step: RaftStepContext,
  from: NodeId,
  progress: RaftFollowerProgress,
  message: AppendEntriesRejected,
): RaftReason {
  const { prevLogIndex, conflictTerm } = message;
  if (!onAppendEntriesRejected(step.state, progress, message))
    return { code: 'late-rejection', prevLogIndex };
  const { nextIndex } = progress;
  addTraceNote(step, 'append-rejected', { from, prevLogIndex, conflictTerm, nextIndex });
  return { code: 'retry-earlier', prevLogIndex, nextIndex };
}

/** Advances a leadership transfer or reconfiguration that is waiting for this follower to catch up. */
function advancePendingChanges(step: RaftStepContext, leader: LeaderRole, from: NodeId): void {
  if (leader.transfer !== null) advanceLeadershipTransfer(step, leader, leader.transfer);
  advanceLearnerCatchUp(step, leader, from);
}

export function onInstallSnapshotResponse(
  step: RaftStepContext,
  leader: LeaderRole,
  from: NodeId,
  message: InstallSnapshotResponse,
): RaftReason {
  const progress = getFollowerProgress(leader, from);
  progress.lastResponseAt = step.now;
  // Always leave snapshot mode, even if the log has since been compacted beyond that snapshot.
  enterProbeMode(progress);
  const reason = onAcknowledgement(step, leader, progress, message.matchIndex);
  replicateToFollower(step, leader, from);
  advancePendingChanges(step, leader, from);
  return reason;
}

/**
 * Handles the end of a snapshot transfer. The follower reports separately whether it has installed the
 * snapshot.
 */
export function onSnapshotSent(step: RaftStepContext, leader: LeaderRole, to: NodeId, ok: boolean): void {
  const progress = getFollowerProgress(leader, to);
  if (progress.mode !== 'snapshot') return;
  if (ok) progress.installDeadline = step.now + step.state.options.snapshotInstallTimeoutMs;
  else pauseReplication(progress);
}

/**
 * Resets replication to a follower whose link has gone up or down, because messages may have been lost. The
 * leader then searches again for the point where their logs match. A snapshot transfer in progress continues.
 */
export function onPeerConnectionChange(
  step: RaftStepContext,
  leader: LeaderRole,
  peer: NodeId,
  isUp: boolean,
): void {
  const progress = getFollowerProgress(leader, peer);
  if (progress.mode === 'snapshot' && progress.installDeadline === null) return;
  enterProbeMode(progress);
  // Before sending another snapshot, wait for the next heartbeat's response: the follower may have installed
  // the last one.
  progress.isPaused = !isUp || progress.nextIndex <= step.state.log.offset;
  replicateToFollower(step, leader, peer);
}

/**
 * Recomputes the commit index after a local write, because the leader's own entries count only once they are
 * durable.
 */
export function onOwnLogWritePersisted(step: RaftStepContext, leader: LeaderRole): void {
  const reason = advanceCommit(step, leader);
  if (reason !== null) explain(step, reason);
}

/**
 * Commits the highest entry that is durable on a quorum, provided that it is from the current term (sections
 * 5.3 and 5.4.2). Older entries are committed only indirectly, because they could still be overwritten
 * (Figure 8). Returns null if a quorum stores no uncommitted entry.
 */
function advanceCommit(step: RaftStepContext, leader: LeaderRole): RaftReason | null {
  const { state } = step;
  const { log, currentTerm: term } = state;
  const index = computeQuorumValue(state, (node) => getMatchIndex(step, leader, node));
  if (index <= state.commitIndex) return null;
  const entryTerm = logs.requireTermAtIndex(log, index);
  if (entryTerm !== term && !isRuleDisabled(state, 'commit-current-term-only'))
    return { code: 'older-term-entry', index, entryTerm, term };
  // The commit may start the next step of a membership change, which has another quorum.
  const [holders, needed] = [listHolders(step, leader, index), getQuorumSize(state)];
  addTraceNote(step, 'committed', {
    first: state.commitIndex + 1,
    last: index,
    term,
    holders: holders.join(' '),
  });
  leader.uncommittedBytes -= logs.sumEntryBytesInRange(log, state.commitIndex, index);
  commitUpTo(step, index);
  scheduleCommitNotice(step, leader);
  startReadIndexRound(step, leader);
  advanceReconfiguration(step, leader);
  if (entryTerm !== term) return { code: 'older-term-committed', index, entryTerm, term };
  return { code: 'committed', index, copies: holders.length, needed };
}

function getMatchIndex({ state }: RaftStepContext, leader: LeaderRole, node: NodeId): Index {
  return node === state.self
    ? state.durability.durableIndex
    : getReplicatedIndex(getFollowerProgress(leader, node));
}

/** Returns the voters that are known to have the entry at `index` on disk. */
function listHolders(step: RaftStepContext, leader: LeaderRole, index: Index): readonly NodeId[] {
  return getAllVoters(step.state.configuration).filter((node) => getMatchIndex(step, leader, node) >= index);
}

/**
 * Schedules a message with the new commit index. It is delayed by `commitNoticeMs`, so that the next entries
 * can carry the index instead.
 */
function scheduleCommitNotice(step: RaftStepContext, leader: LeaderRole): void {
  const { commitIndex, options } = step.state;
  if (options.commitNoticeMs === 0) return sendCommitIndex(step, leader);
  if (leader.noticeIndex !== null) return;
  leader.noticeIndex = commitIndex;
  step.effects.push({ type: 'setTimer', timer: commitTimerName, afterMs: options.commitNoticeMs });
}

export function onCommitNotificationTimeout(step: RaftStepContext, leader: LeaderRole): void {
  const hasAdvanced = leader.noticeIndex !== step.state.commitIndex;
  leader.noticeIndex = null;
  // While commits keep advancing, new entries carry the index. A notice for each commit would double the
  // number of messages.
  if (hasAdvanced) scheduleCommitNotice(step, leader);
  else sendCommitIndex(step, leader);
}

function sendCommitIndex(step: RaftStepContext, leader: LeaderRole): void {
  const { commitIndex } = step.state;
  for (const node of leader.others) {
    const progress = getFollowerProgress(leader, node);
    if (progress.mode === 'replicate' && progress.commitSent < commitIndex) sendHeartbeat(step, leader, node);
  }
}
