import { assert, type Index, type NodeId } from '../../core/index.js';
import { announceSpeed } from '../log/index.js';
import { othersOf } from './configuration.js';
import * as logs from './log.js';
import type { AppendEntriesRejected } from './messages.js';
import { becomeProbe, becomeReplicate, createProgress, pause, progressOf } from './progress.js';
import { sendSnapshot } from './snapshots.js';
import type { LeaderRole, Progress, RaftState } from './state.js';
import { appendToLog, type Step, send } from './step.js';

/** Puts entries into the leader's own log; `replicate` sends them. */
export function appendAsLeader(step: Step, leader: LeaderRole, entries: readonly logs.LogEntry[]): void {
  for (const entry of entries) leader.uncommittedBytes += logs.entryBytes(entry);
  appendToLog(step, entries);
}

/** Sends every follower the entries it may be sent now. */
export function replicate(step: Step, leader: LeaderRole): void {
  for (const node of leader.others) replicateTo(step, leader, node);
}

/** Sends to the members of the configuration in force, and to servers that are `leaving` until they may know that they have left. */
export function followConfiguration(step: Step, leader: LeaderRole, leaving: readonly NodeId[] = []): void {
  const { state, now } = step;
  const members = othersOf(state.configuration, state.self);
  leader.others = [...new Set([...members, ...leaving])];
  for (const node of leader.others) {
    // Any tab may name a voter, `constructor` too: every object has something under that name.
    if (!Object.hasOwn(leader.progress, node))
      leader.progress[node] = createProgress(logs.lastIndex(state.log) + 1, now);
  }
  for (const node of Object.keys(leader.progress)) {
    if (!leader.others.includes(node)) delete leader.progress[node];
  }
}

/**
 * Sends a follower as many entries as its window has room for: several messages one after the other without waiting
 * (dissertation 10.2.2), or a single probe while it is not known where the logs meet.
 */
export function replicateTo(step: Step, leader: LeaderRole, node: NodeId): void {
  const { state } = step;
  const progress = progressOf(leader, node);
  while (progress.nextIndex <= logs.lastIndex(state.log)) {
    if (progress.mode === 'snapshot' || progress.isPaused) return;
    if (isWindowFull(state, progress)) return;
    if (progress.nextIndex <= state.log.offset) return sendSnapshot(step, node, progress);
    sendEntries(step, leader, node, progress);
  }
}

/** Bounded by what is on its way, not by what goes next: one message may always be. */
function isWindowFull({ options }: RaftState, { inflight, inflightBytes }: Progress): boolean {
  return inflight.length >= options.inflightMessagesMax || inflightBytes >= options.inflightBytesMax;
}

function sendEntries(step: Step, leader: LeaderRole, node: NodeId, progress: Progress): void {
  const { log, options } = step.state;
  const prevLogIndex = progress.nextIndex - 1;
  const { entries, bytes } = logs.sliceFrom(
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

/** An AppendEntries without entries: keeps followers from elections, carries commit index and round, finds what was lost. */
export function sendHeartbeat(step: Step, leader: LeaderRole, node: NodeId): void {
  sendAppend(step, leader, node, askedIndex(step.state, progressOf(leader, node)), []);
}

/**
 * Section 5.2: heartbeats are for idle periods. A follower that was sent something within half an interval needs none, unless its
 * echo is to renew a lease. So two messages are never further apart than one and a half intervals.
 */
export function needsHeartbeat(step: Step, leader: LeaderRole, node: NodeId): boolean {
  const { options } = step.state;
  const { mode, sentAt } = progressOf(leader, node);
  return options.leaseReads || mode !== 'replicate' || step.now - sentAt >= options.heartbeatMs / 2;
}

/** The index that a heartbeat asks about: the log's offset at least, since no earlier entry's term is known. */
function askedIndex({ log }: RaftState, progress: Progress): Index {
  return Math.max(progress.nextIndex - 1, log.offset);
}

function sendAppend(
  step: Step,
  leader: LeaderRole,
  node: NodeId,
  prevLogIndex: Index,
  entries: readonly logs.LogEntry[],
): void {
  const { state } = step;
  const prevLogTerm = logs.termAt(state.log, prevLogIndex);
  assert(prevLogTerm !== null, 'a leader asks only about entries whose term it knows');
  const { currentTerm: term, commitIndex: leaderCommit } = state;
  const progress = progressOf(leader, node);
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
    ...announceSpeed(state),
  });
}

/** The follower's log agrees up to matchIndex, durably. */
export function onMatch(state: RaftState, progress: Progress, matchIndex: Index): void {
  // Only a liar matches more than the leader has; its claim must not bring down who hears it.
  if (matchIndex > logs.lastIndex(state.log)) return;
  progress.matchIndex = Math.max(progress.matchIndex, matchIndex);
  progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
  let arrived = 0;
  for (const { lastIndex, bytes } of progress.inflight) {
    if (lastIndex > progress.matchIndex) break;
    arrived += 1;
    progress.inflightBytes -= bytes;
  }
  progress.inflight.splice(0, arrived);
  // While a snapshot is on its way, a heartbeat's answer ends the wait only where it makes the snapshot needless.
  if (progress.mode !== 'snapshot' || progress.nextIndex > state.log.offset) becomeReplicate(progress);
}

/**
 * The log differs, or ends before prevLogIndex. Answers false for late and repeated rejections, which say nothing new.
 * With the hint of section 5.3 each round trip passes over a whole term.
 */
export function onRejected(state: RaftState, progress: Progress, message: AppendEntriesRejected): boolean {
  const { prevLogIndex, conflictTerm, conflictIndex } = message;
  if (progress.mode === 'snapshot' || prevLogIndex > logs.lastIndex(state.log)) return false;
  // The log may have been compacted since it asked: what the follower lacked then it lacks still.
  const isAsked = prevLogIndex >= progress.nextIndex - 1 && prevLogIndex <= askedIndex(state, progress);
  if (!isAsked && (progress.mode === 'probe' || prevLogIndex <= progress.matchIndex)) return false;
  // The follower had acknowledged this entry, and lacks it now: its disk has broken its word, so nothing it said still counts.
  if (prevLogIndex <= progress.matchIndex) progress.matchIndex = 0;
  const lastOfTerm =
    conflictTerm === null ? null : logs.lastIndexOfTerm(state.log, conflictTerm, prevLogIndex);
  const hinted = lastOfTerm === null ? conflictIndex : lastOfTerm + 1;
  becomeProbe(progress, Math.min(prevLogIndex, hinted));
  return true;
}

/**
 * Before a heartbeat: a follower that has answered nothing for a while may have lost what is on its way. Entries go again
 * only after its next answer, so that a dead one is sent no more than heartbeats.
 */
export function noticeSilence({ now, state }: Step, progress: Progress): void {
  const { mode, installBy, heardAt } = progress;
  const isLost =
    mode === 'snapshot'
      ? installBy !== null && now >= installBy
      : now - heardAt >= state.options.electionTimeoutMinMs;
  if (isLost) pause(progress);
}
