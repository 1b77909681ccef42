import { assert, type Index, type NodeId } from '../core/index.js';
import { getReplicationTargets } from './configuration.js';
import { sendSnapshot } from './extensions/snapshots.js';
import * as logs from './log.js';
import type { AppendEntriesRejected } from './messages.js';
import {
  createFollowerProgress,
  enterProbeMode,
  enterReplicateMode,
  getFollowerProgress,
  getReplicatedIndex,
  pauseReplication,
} from './progress.js';
import type { LeaderRole, RaftFollowerProgress, RaftState } from './state.js';
import { appendToLog, type RaftStepContext, send } from './step.js';

/** Appends entries to the leader's own log. Call `replicateToAllFollowers` to send them. */
export function appendAsLeader(
  step: RaftStepContext,
  leader: LeaderRole,
  entries: readonly logs.LogEntry[],
): void {
  for (const entry of entries) leader.uncommittedBytes += logs.estimateEntryBytes(entry);
  appendToLog(step, entries);
}

/** Appends and replicates a no-op, unless the leader's log already has an entry of its term (section 8). */
export function ensureEntryOfCurrentTerm(step: RaftStepContext, leader: LeaderRole): void {
  const { log, currentTerm: term } = step.state;
  if (logs.lastTerm(log) === term) return;
  appendAsLeader(step, leader, [{ term, kind: 'noop' }]);
  replicateToAllFollowers(step, leader);
}

/** Sends each follower as many new entries as flow control allows. */
export function replicateToAllFollowers(step: RaftStepContext, leader: LeaderRole): void {
  for (const node of leader.others) replicateToFollower(step, leader, node);
}

/**
 * Updates the leader's replication targets to the members of the current configuration, plus the `leaving`
 * servers that have yet to learn of their removal. The record of a removed server is kept for the rest of
 * the term, so that its `matchIndex` does not decrease if it is added again.
 */
export function syncProgressWithConfiguration(
  step: RaftStepContext,
  leader: LeaderRole,
  leaving: readonly NodeId[] = [],
): void {
  const { state, now } = step;
  const members = getReplicationTargets(state.configuration, state.self);
  const added = members.filter((node) => !leader.others.includes(node));
  leader.others = [...new Set([...members, ...leaving])];
  const nextIndex = logs.lastIndex(state.log) + 1;
  for (const node of added) {
    // Use `Object.hasOwn`, because a node id could be the name of an inherited property such as
    // `constructor`.
    if (Object.hasOwn(leader.progress, node)) enterProbeMode(getFollowerProgress(leader, node), nextIndex);
    else leader.progress[node] = createFollowerProgress(nextIndex, now);
  }
}

/**
 * Sends entries to a follower until the limit on unacknowledged data is reached. While the leader is still
 * searching for where their logs match, it sends only one message at a time.
 */
export function replicateToFollower(step: RaftStepContext, leader: LeaderRole, node: NodeId): void {
  const { state } = step;
  const progress = getFollowerProgress(leader, node);
  while (progress.nextIndex <= logs.lastIndex(state.log)) {
    if (progress.mode === 'snapshot' || progress.isPaused) return;
    if (isWindowFull(state, progress)) return;
    if (progress.nextIndex <= state.log.offset) return sendSnapshot(step, node, progress);
    sendEntries(step, leader, node, progress);
  }
}

/**
 * Returns whether the in-flight limits are reached. The next message's size is ignored, so that one message
 * can always be sent.
 */
function isWindowFull({ options }: RaftState, { inflight, inflightBytes }: RaftFollowerProgress): boolean {
  return inflight.length >= options.inflightMessagesMax || inflightBytes >= options.inflightBytesMax;
}

function sendEntries(
  step: RaftStepContext,
  leader: LeaderRole,
  node: NodeId,
  progress: RaftFollowerProgress,
): void {
  const { log, options } = step.state;
  const prevLogIndex = progress.nextIndex - 1;
  const { entries, bytes } = logs.getEntryBatch(
    log,
    progress.nextIndex,
    options.entriesPerMessageMax,
    options.bytesPerMessageMax,
  );
  sendAppend(step, leader, node, prevLogIndex, entries);
  if (progress.mode === 'probe') {
    progress.isPaused = true;
    return;
  }
  progress.nextIndex += entries.length;
  progress.inflight.push({ lastIndex: progress.nextIndex - 1, bytes });
  progress.inflightBytes += bytes;
}

/**
 * Sends an empty AppendEntries to one follower. It prevents elections and carries the commit index, and the
 * response reveals lost entries.
 */
export function sendHeartbeat(step: RaftStepContext, leader: LeaderRole, node: NodeId): void {
  sendAppend(step, leader, node, heartbeatPrevIndex(step.state, getFollowerProgress(leader, node)), []);
}

/**
 * Returns whether a follower needs a heartbeat now (section 5.2). It does not if it was sent a message within
 * half a heartbeat interval.
 */
export function needsHeartbeat(step: RaftStepContext, leader: LeaderRole, node: NodeId): boolean {
  const { options } = step.state;
  const { mode, sentAt } = getFollowerProgress(leader, node);
  return mode !== 'replicate' || step.now - sentAt >= options.heartbeatMs / 2;
}

/**
 * Returns the `prevLogIndex` for a heartbeat to a follower. It is never below the point up to which the log
 * is compacted, because the terms of earlier entries are unknown.
 */
function heartbeatPrevIndex({ log }: RaftState, progress: RaftFollowerProgress): Index {
  return Math.max(progress.nextIndex - 1, log.offset);
}

function sendAppend(
  step: RaftStepContext,
  leader: LeaderRole,
  node: NodeId,
  prevLogIndex: Index,
  entries: readonly logs.LogEntry[],
): void {
  const { state } = step;
  const prevLogTerm = logs.getTermAtIndex(state.log, prevLogIndex);
  assert(prevLogTerm !== null, 'the leader knows the term at prevLogIndex');
  const { currentTerm: term, commitIndex: leaderCommit } = state;
  const progress = getFollowerProgress(leader, node);
  progress.commitSent = leaderCommit;
  progress.sentAt = step.now;
  send(step, node, {
    type: 'appendEntries',
    term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
    round: leader.round,
  });
}

/** Records that a follower's durable log matches the leader's up to `matchIndex`. */
export function recordFollowerMatchIndex(
  state: RaftState,
  leader: LeaderRole,
  progress: RaftFollowerProgress,
  matchIndex: Index,
): void {
  // Only a Byzantine follower can claim more entries than the leader has. Ignore it instead of crashing.
  if (matchIndex > logs.lastIndex(state.log)) return;
  const isRepaired = progress.hasLostEntries && matchIndex === progress.matchIndex;
  if (matchIndex > progress.matchIndex || isRepaired) {
    progress.matchIndex = matchIndex;
    progress.matchRound = leader.round;
    progress.hasLostEntries = false;
  }
  progress.nextIndex = Math.max(progress.nextIndex, matchIndex + 1);
  let arrived = 0;
  for (const { lastIndex, bytes } of progress.inflight) {
    if (lastIndex > matchIndex) break;
    arrived += 1;
    progress.inflightBytes -= bytes;
  }
  progress.inflight.splice(0, arrived);
  // Leave snapshot mode only if this response shows that the follower no longer needs the snapshot.
  if (progress.mode !== 'snapshot' || progress.nextIndex > state.log.offset) enterReplicateMode(progress);
}

/**
 * Moves `nextIndex` back after a rejected AppendEntries, skipping a whole term per round trip (section 5.3).
 * Returns false for a stale or duplicate rejection.
 */
export function onAppendEntriesRejected(
  state: RaftState,
  progress: RaftFollowerProgress,
  message: AppendEntriesRejected,
): boolean {
  const { prevLogIndex, conflictTerm, conflictIndex } = message;
  if (progress.mode === 'snapshot' || prevLogIndex > logs.lastIndex(state.log)) return false;
  // The log may have been compacted since the request was sent, but the rejection still applies.
  const isCurrentProbe =
    prevLogIndex >= progress.nextIndex - 1 && prevLogIndex <= heartbeatPrevIndex(state, progress);
  if (!isCurrentProbe && progress.mode === 'probe') return false;
  if (prevLogIndex <= getReplicatedIndex(progress)) {
    if (!hasLostAcknowledgedEntries(progress, message)) return false;
    progress.hasLostEntries = true;
  }
  const lastOfTerm =
    conflictTerm === null ? null : logs.findLastIndexOfTerm(state.log, conflictTerm, prevLogIndex);
  const hinted = lastOfTerm === null ? conflictIndex : lastOfTerm + 1;
  enterProbeMode(progress, Math.min(prevLogIndex, hinted));
  return true;
}

/**
 * Returns whether a rejection at or below `matchIndex` proves that the follower's disk has lost entries. Raft
 * assumes that this never happens, but the leader can repair it by sending the entries again.
 *
 * The rejected request must have been sent after the acknowledgement arrived, or the rejection may merely be
 * delayed. A hint beyond `prevLogIndex` comes from a follower that has the entry but is installing a snapshot.
 */
function hasLostAcknowledgedEntries(
  { matchRound }: RaftFollowerProgress,
  { round, conflictIndex, prevLogIndex }: AppendEntriesRejected,
): boolean {
  return round > matchRound && conflictIndex <= prevLogIndex;
}

/**
 * Pauses replication to a follower that has stopped responding and may have lost the in-flight entries. It
 * receives only heartbeats until it responds again.
 */
export function pauseReplicationIfUnresponsive(
  { now, state }: RaftStepContext,
  progress: RaftFollowerProgress,
): void {
  const { mode, installDeadline, lastResponseAt } = progress;
  const isLost =
    mode === 'snapshot'
      ? installDeadline !== null && now >= installDeadline
      : now - lastResponseAt >= state.options.electionTimeoutMinMs;
  if (isLost) pauseReplication(progress);
}
