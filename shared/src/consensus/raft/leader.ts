import { type NodeId, note } from '../../core/index.js';
import {
  acceptClientRequests,
  type ClientRequest,
  type ClientRequests,
  type LeaderCapacity,
  notifyLocalClientOfLeader,
  trackWrites,
} from '../client/index.js';
import { createLeaderRequests, createLease, recordLeaderSpeed, recordRoundStart } from '../log/index.js';
import { isQuorum, quorumValue, votersOf } from './configuration.js';
import { stepDown } from './follower.js';
import * as logs from './log.js';
import { advanceCatchUp, advanceChange, tickReconfiguration } from './membership.js';
import type { AppendEntriesResponse, InstallSnapshotResponse } from './messages.js';
import { becomeProbe, isRecentlyActive, pauseReplication, progressOf } from './progress.js';
import { addReads, confirmRound, startRound } from './reads.js';
import {
  appendAsLeader,
  needsHeartbeat,
  onMatch,
  onRejected,
  pauseIfUnresponsive,
  replicate,
  replicateTo,
  sendHeartbeat,
  syncProgressWithConfiguration,
} from './replication.js';
import { respondToTransfer } from './requests.js';
import type { LeaderRole } from './state.js';
import { commitTimer, commitUpTo, electionTimer, heartbeatTimer, type Step } from './step.js';
import { advanceTransfer, tickTransfer } from './transfer.js';

/**
 * Converts to leader (section 5.2) and appends a no-op. A new leader knows the commit index only after
 * committing an entry of its own term (section 8).
 */
export function becomeLeader(step: Step): void {
  const { state } = step;
  const { self, log, commitIndex, currentTerm: term } = state;
  const leader: LeaderRole = {
    name: 'leader',
    others: [],
    progress: {},
    ...createLeaderRequests(),
    lease: createLease(),
    noticeIndex: null,
    uncommittedBytes: logs.bytesBetween(log, commitIndex, logs.lastIndex(log)),
    change: null,
    transfer: null,
    handedOver: false,
  };
  state.role = leader;
  state.leader = self;
  recordLeaderSpeed(step, term);
  notifyLocalClientOfLeader(step);
  respondToTransfer(step);
  step.effects.push({ type: 'cancelTimer', timer: electionTimer });
  step.effects.push({ type: 'setTimer', timer: heartbeatTimer, afterMs: state.options.heartbeatMs });
  syncProgressWithConfiguration(step, leader);
  appendAsLeader(step, leader, [{ term, kind: 'noop' }]);
  replicate(step, leader);
}

/**
 * Sends heartbeats, steps down if no quorum has responded recently (dissertation 6.2), and checks on any
 * transfer or reconfiguration in progress.
 */
export function onHeartbeatTimeout(step: Step, leader: LeaderRole): void {
  const { configuration, options } = step.state;
  if (options.checkQuorum && !isQuorum(configuration, (node) => isRecentlyActive(step, leader, node))) {
    return stepDown(step, 'no-quorum');
  }
  step.effects.push({ type: 'setTimer', timer: heartbeatTimer, afterMs: options.heartbeatMs });
  if (options.leaseReads) {
    leader.round += 1;
    recordRoundStart(leader.lease, leader.round, step.now);
  }
  for (const node of leader.others) {
    pauseIfUnresponsive(step, progressOf(leader, node));
    if (needsHeartbeat(step, leader, node)) sendHeartbeat(step, leader, node);
  }
  tickTransfer(step, leader);
  tickReconfiguration(step, leader);
}

/**
 * Handles a batch of client requests. Its writes are appended together, then persisted and replicated in
 * parallel (dissertation 10.2.1).
 */
export function onClientRequests(step: Step, leader: LeaderRole, message: ClientRequests): void {
  const { client, requests } = message;
  const { writes, reads } = acceptClientRequests(
    step,
    leader,
    client,
    requests,
    remainingCapacity(step, leader),
  );
  propose(step, leader, client, writes);
  addReads(step, leader, reads);
}

/**
 * Returns how many more requests the leader can accept. It accepts no writes during a leadership transfer.
 */
function remainingCapacity({ state }: Step, { uncommittedBytes, transfer }: LeaderRole): LeaderCapacity {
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

function propose(step: Step, leader: LeaderRole, client: NodeId, writes: readonly ClientRequest[]): void {
  if (writes.length === 0) return;
  const { log, currentTerm: term } = step.state;
  trackWrites(leader, client, writes, logs.lastIndex(log) + 1);
  appendAsLeader(
    step,
    leader,
    writes.map(({ body }) => ({ term, kind: 'command', command: body })),
  );
  replicate(step, leader);
}

export function onAppendEntriesResponse(
  step: Step,
  leader: LeaderRole,
  from: NodeId,
  message: AppendEntriesResponse,
): void {
  const progress = progressOf(leader, from);
  progress.lastResponseAt = step.now;
  // Even a rejection in this term confirms that the follower recognises this leader.
  progress.round = Math.max(progress.round, Math.min(message.round, leader.round));
  if (message.success) {
    onMatch(step.state, progress, message.matchIndex);
    advanceCommit(step, leader);
  } else if (onRejected(step.state, progress, message)) {
    const { prevLogIndex, conflictTerm } = message;
    note(step, 'append-rejected', { from, prevLogIndex, conflictTerm, nextIndex: progress.nextIndex });
  }
  replicateTo(step, leader, from);
  confirmRound(step, leader);
  advancePendingChanges(step, leader, from);
}

/** Advances a leadership transfer or reconfiguration that is waiting for this follower to catch up. */
function advancePendingChanges(step: Step, leader: LeaderRole, from: NodeId): void {
  if (leader.transfer !== null) advanceTransfer(step, leader, leader.transfer);
  advanceCatchUp(step, leader, from);
}

export function onInstallSnapshotResponse(
  step: Step,
  leader: LeaderRole,
  from: NodeId,
  message: InstallSnapshotResponse,
): void {
  const progress = progressOf(leader, from);
  progress.lastResponseAt = step.now;
  // Always leave snapshot mode, even if the log has since been compacted beyond that snapshot.
  becomeProbe(progress);
  onMatch(step.state, progress, message.matchIndex);
  advanceCommit(step, leader);
  replicateTo(step, leader, from);
  advancePendingChanges(step, leader, from);
}

/**
 * Handles the end of a snapshot transfer. The follower reports separately whether it has installed the
 * snapshot.
 */
export function onSnapshotSent(step: Step, leader: LeaderRole, to: NodeId, ok: boolean): void {
  const progress = progressOf(leader, to);
  if (progress.mode !== 'snapshot') return;
  if (ok) progress.installDeadline = step.now + step.state.options.snapshotInstallTimeoutMs;
  else pauseReplication(progress);
}

/**
 * Returns a follower to probing when its link goes up or down, because messages may be lost and the follower
 * may have restarted. A snapshot transfer in progress is left to the runtime.
 */
export function onPeerChange(step: Step, leader: LeaderRole, peer: NodeId, isUp: boolean): void {
  const progress = progressOf(leader, peer);
  if (progress.mode === 'snapshot' && progress.installDeadline === null) return;
  becomeProbe(progress);
  // Before sending another snapshot, wait for the next heartbeat's response: the follower may have installed
  // the last one.
  progress.isPaused = !isUp || progress.nextIndex <= step.state.log.offset;
  replicateTo(step, leader, peer);
}

/**
 * Recomputes the commit index after a local write, because the leader's own entries count only once they are
 * durable.
 */
export function onOwnWrite(step: Step, leader: LeaderRole): void {
  advanceCommit(step, leader);
}

/**
 * Commits the highest entry that is durable on a quorum, provided that it is from the current term (sections
 * 5.3 and 5.4.2). Older entries are committed only indirectly, because they could still be overwritten
 * (Figure 8).
 */
function advanceCommit(step: Step, leader: LeaderRole): void {
  const { state } = step;
  const { log, configuration, self, durability, currentTerm: term } = state;
  const matchIndexOf = (node: NodeId): number =>
    node === self ? durability.durableIndex : progressOf(leader, node).matchIndex;
  const index = quorumValue(configuration, matchIndexOf);
  if (index <= state.commitIndex || logs.termAt(log, index) !== term) return;
  const holders = votersOf(configuration)
    .filter((node) => matchIndexOf(node) >= index)
    .join(' ');
  note(step, 'committed', { first: state.commitIndex + 1, last: index, term, holders });
  leader.uncommittedBytes -= logs.bytesBetween(log, state.commitIndex, index);
  commitUpTo(step, index);
  scheduleCommitNotice(step, leader);
  startRound(step, leader);
  advanceChange(step, leader);
}

/**
 * Schedules a message with the new commit index. It is delayed by `commitNoticeMs`, so that the next entries
 * can carry the index instead.
 */
function scheduleCommitNotice(step: Step, leader: LeaderRole): void {
  const { commitIndex, options } = step.state;
  if (options.commitNoticeMs === 0) return sendCommitIndex(step, leader);
  if (leader.noticeIndex !== null) return;
  leader.noticeIndex = commitIndex;
  step.effects.push({ type: 'setTimer', timer: commitTimer, afterMs: options.commitNoticeMs });
}

export function onCommitTimeout(step: Step, leader: LeaderRole): void {
  const hasAdvanced = leader.noticeIndex !== step.state.commitIndex;
  leader.noticeIndex = null;
  // While commits keep advancing, new entries carry the index. A notice for each commit would double the
  // number of messages.
  if (hasAdvanced) scheduleCommitNotice(step, leader);
  else sendCommitIndex(step, leader);
}

function sendCommitIndex(step: Step, leader: LeaderRole): void {
  const { commitIndex } = step.state;
  for (const node of leader.others) {
    const progress = progressOf(leader, node);
    if (progress.mode === 'replicate' && progress.commitSent < commitIndex) sendHeartbeat(step, leader, node);
  }
}
