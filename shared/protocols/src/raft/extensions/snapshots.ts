import {
  completeSnapshot,
  requestSnapshotIfDue,
  resetToSnapshot,
  sendWhenDurable,
} from '../../common/log/index.js';
import { addTraceNote, assert, type DiskOp, type Epoch, type Index, type NodeId } from '../../core/index.js';
import { acceptLeader } from '../follower.js';
import * as logs from '../log.js';
import type { InstallSnapshot } from '../messages.js';
import { enterSnapshotMode } from '../progress.js';
import type { RaftReason } from '../rules.js';
import type { RaftFollowerProgress } from '../state.js';
import type { RaftStepContext } from '../step.js';
import { getConfigurationAtIndex, restoreConfigurations } from './configuration-history.js';

/**
 * Takes a snapshot if one is due, and stores the last included term and configuration with it (section 7).
 */
export function takeSnapshotIfDue(step: RaftStepContext): void {
  const { state } = step;
  // With a changed rule, a leader may have deleted entries that the store has applied.
  if (state.commitIndex < state.appliedIndex) return;
  const { snapshotEveryEntries: every, snapshotTrailingEntries: trailing } = state.options;
  requestSnapshotIfDue(step, state.log, every, trailing, (index, compactedIndex) => {
    const lastIncludedTerm = logs.getTermAtIndex(state.log, index);
    const compactedTerm = logs.getTermAtIndex(state.log, compactedIndex);
    assert(
      lastIncludedTerm !== null && compactedTerm !== null,
      'the terms at the snapshot and compaction indexes are known',
    );
    const configuration = getConfigurationAtIndex(state, index);
    return { lastIncludedTerm, configuration, compactedIndex, compactedTerm };
  });
}

export function onSnapshotTaken({ state }: RaftStepContext): void {
  const { compactedIndex, compactedTerm: term } = completeSnapshot(state);
  logs.compactLog(state.log, compactedIndex, { term });
}

/**
 * Sends the latest snapshot to a follower that needs compacted entries. The runtime resumes an interrupted
 * transfer of the same snapshot.
 */
export function sendSnapshot(step: RaftStepContext, node: NodeId, progress: RaftFollowerProgress): void {
  const { state } = step;
  const { snapshot } = state;
  assert(snapshot !== null, 'a compacted log has a snapshot');
  enterSnapshotMode(progress);
  const { lastIncludedTerm, configuration } = snapshot.meta;
  const message: InstallSnapshot = {
    type: 'installSnapshot',
    term: state.currentTerm,
    lastIncludedIndex: snapshot.index,
    lastIncludedTerm,
    configuration,
  };
  step.effects.push({ type: 'sendSnapshot', to: node, message });
  addTraceNote(step, 'snapshot-sent', { to: node, index: snapshot.index, nextIndex: progress.nextIndex });
}

/**
 * Handles an InstallSnapshot RPC whose data has fully arrived (Figure 13). It is dropped if another snapshot
 * is being installed, since the leader gets a response when that one finishes.
 */
export function onInstallSnapshot(step: RaftStepContext, from: NodeId, message: InstallSnapshot): RaftReason {
  const { state } = step;
  const { log, commitIndex } = state;
  const index = message.lastIncludedIndex;
  if (!acceptLeader(step, from)) return { code: 'second-leader', term: state.currentTerm };
  if (index <= commitIndex) return acknowledgeStaleSnapshot(step, from, index);
  if (state.installing !== null) return { code: 'installing-snapshot' };
  const { lastIncludedTerm, configuration } = message;
  const meta = {
    lastIncludedTerm,
    configuration,
    compactedIndex: index,
    compactedTerm: lastIncludedTerm,
  };
  const ops: DiskOp[] = [];
  if (keepsSuffix(log, index, lastIncludedTerm)) ops.push({ kind: 'compactTo', index });
  else if (log.entries.length > 0) ops.push({ kind: 'truncateFrom', index: log.offset + 1 });
  state.installing = { index, meta };
  step.effects.push({ type: 'installSnapshot', index, meta, ops });
  return { code: 'snapshot-accepted', index, commitIndex };
}

/** Returns whether the log contains the snapshot's last entry, in which case later entries are retained. */
function keepsSuffix(log: logs.Log, index: Index, lastIncludedTerm: Epoch): boolean {
  return logs.getTermAtIndex(log, index) === lastIncludedTerm;
}

/**
 * Replies to an InstallSnapshot RPC without installing it, because this server has already committed
 * everything in the snapshot. The leader then resumes sending entries.
 */
function acknowledgeStaleSnapshot(step: RaftStepContext, from: NodeId, index: Index): RaftReason {
  const { commitIndex, currentTerm: term, durability } = step.state;
  addTraceNote(step, 'snapshot-stale', { from, index, commitIndex });
  const matchIndex = Math.min(commitIndex, durability.durableIndex);
  sendWhenDurable(step, from, { type: 'installSnapshotResponse', term, matchIndex });
  return { code: 'snapshot-stale', index, commitIndex };
}

/** Updates the log and notifies the leader once the snapshot is in the store and on disk. */
export function onSnapshotInstalled(step: RaftStepContext): void {
  const { state } = step;
  const { installing, log, durability, leader, currentTerm: term } = state;
  assert(installing !== null, 'a snapshotInstalled event follows an installSnapshot effect');
  const { index, meta } = installing;
  const covered = { term: meta.lastIncludedTerm };
  const keepSuffix = keepsSuffix(log, index, covered.term);
  if (keepSuffix) logs.compactLog(log, index, covered);
  else {
    logs.resetLog(log, index, covered);
    durability.unstable.length = 0;
    durability.durableIndex = index;
  }
  durability.durableIndex = Math.max(durability.durableIndex, index);
  resetToSnapshot(state, installing);
  restoreConfigurations(state, meta.configuration, index, keepSuffix);
  // The leader may have changed since the snapshot was sent. The index is still valid, because every leader
  // has all committed entries.
  if (leader !== null)
    sendWhenDurable(step, leader, { type: 'installSnapshotResponse', term, matchIndex: index });
}

/** Abandons a snapshot that was corrupt or did not match its message. The leader will retry. */
export function onSnapshotRejected(step: RaftStepContext): void {
  const { installing } = step.state;
  assert(installing !== null, 'a snapshotRejected event follows an installSnapshot effect');
  step.state.installing = null;
}
