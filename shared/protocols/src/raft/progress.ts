import { assert, type Index, type NodeId } from '../core/index.js';
import type { LeaderRole, RaftFollowerProgress } from './state.js';
import type { RaftStepContext } from './step.js';

/**
 * Creates a new leader's record for one follower (Figure 2: `nextIndex` follows the leader's last entry, and
 * `matchIndex` is 0).
 */
export function createFollowerProgress(nextIndex: Index, now: number): RaftFollowerProgress {
  return {
    matchIndex: 0,
    matchRound: 0,
    hasLostEntries: false,
    nextIndex,
    mode: 'probe',
    isPaused: false,
    inflight: [],
    inflightBytes: 0,
    lastResponseAt: now,
    round: 0,
    commitSent: 0,
    sentAt: Number.NEGATIVE_INFINITY,
    installDeadline: null,
  };
}

export function getFollowerProgress(leader: LeaderRole, node: NodeId): RaftFollowerProgress {
  const progress = leader.progress[node];
  assert(progress !== undefined, 'a leader tracks the progress of every other member');
  return progress;
}

/** Returns the highest index known to be on a follower's disk: `matchIndex`, unless it has lost entries. */
export function getReplicatedIndex({ matchIndex, hasLostEntries }: RaftFollowerProgress): Index {
  return hasLostEntries ? 0 : matchIndex;
}

/**
 * Returns whether `node` has responded to the leader within the maximum election timeout. A new leader treats
 * every follower as if it had just responded.
 */
export function isRecentlyActive({ state, now }: RaftStepContext, leader: LeaderRole, node: NodeId): boolean {
  return (
    node === state.self ||
    now - getFollowerProgress(leader, node).lastResponseAt <= state.options.electionTimeoutMaxMs
  );
}

/**
 * Switches a follower to probe mode, in which the leader sends one message at a time to find where their logs
 * match. `nextIndex` is where to start. By default an earlier probe continues, or a new one starts after
 * `matchIndex`.
 */
export function enterProbeMode(progress: RaftFollowerProgress, nextIndex?: Index): void {
  const from = nextIndex ?? (progress.mode === 'replicate' ? 0 : progress.nextIndex);
  progress.nextIndex = Math.max(getReplicatedIndex(progress) + 1, from);
  enterMode(progress, 'probe');
}

/** Stops sending entries to a follower until it responds to a heartbeat. */
export function pauseReplication(progress: RaftFollowerProgress): void {
  enterProbeMode(progress);
  progress.isPaused = true;
}

/** Switches a follower whose log matches to replicate mode, in which entries are pipelined. */
export function enterReplicateMode(progress: RaftFollowerProgress): void {
  if (progress.mode !== 'replicate') enterMode(progress, 'replicate');
}

/** Switches a follower to snapshot mode, in which no entries are sent until it reports its match index. */
export function enterSnapshotMode(progress: RaftFollowerProgress): void {
  enterMode(progress, 'snapshot');
}

/**
 * Sets how the leader replicates to a follower (probe, replicate or snapshot mode), and treats all in-flight
 * messages to it as lost.
 */
function enterMode(progress: RaftFollowerProgress, mode: RaftFollowerProgress['mode']): void {
  progress.mode = mode;
  progress.isPaused = false;
  progress.installDeadline = null;
  progress.inflight.length = 0;
  progress.inflightBytes = 0;
}
