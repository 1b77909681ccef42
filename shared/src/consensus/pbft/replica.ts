import { assert, type Effect, type NodeId, type Process, type ProcessEvent } from '../../core/index.js';
import { onCheckpoint, onSnapshotTaken } from './checkpoints.js';
import { executeCommitted, executeTentatively, onExecuted, takeCheckpointIfDue } from './execution.js';
import { onSnapshotInstalled, onSnapshotRejected, onState } from './install.js';
import type { PbftMessage } from './messages.js';
import {
  markPreparedIfQuorum,
  onBatch,
  onCommit,
  onPersisted,
  onPrePrepare,
  onPrepare,
  proposeBatches,
} from './normal-case.js';
import { observe, roleStatus } from './observe.js';
import type { PbftOptions } from './options.js';
import { onQueried, onRead } from './reads.js';
import { recoverFromDisk } from './recovery.js';
import { onRequest } from './requests.js';
import { slotsOf } from './slots.js';
import { createState, type PbftState } from './state.js';
import {
  createStatusMessage,
  onStatus,
  onStatusTimeout,
  requestMissingBatches,
  startStatusTimer,
} from './status.js';
import { broadcast, fetchTimer, isReplica, type Step, send, statusTimer, viewTimer } from './step.js';
import { onFetch, onFetchTimeout, onSnapshotSent, startFetch } from './transfer.js';
import {
  createOwnViewChange,
  followLoneViewChange,
  onNewView,
  onViewChange,
  onViewTimeout,
  updateRequestTimer,
} from './view-change.js';

/** The PBFT replica process, which runs on each voter. */
export const pbftReplica: Process<PbftState, PbftMessage, PbftOptions> = {
  create: createState,
  step,
  observe,
  leadershipStatus: roleStatus,
};

function step(state: PbftState, event: ProcessEvent<PbftMessage>): Effect<PbftMessage>[] {
  const current: Step = { state, now: event.now, effects: [], ops: null };
  handle(current, event);
  executeCommitted(current);
  takeCheckpointIfDue(current);
  executeTentatively(current);
  proposeBatches(current);
  updateRequestTimer(current);
  requestMissingBatches(current);
  return current.effects;
}

function handle(step: Step, event: ProcessEvent<PbftMessage>): void {
  const { state } = step;
  switch (event.type) {
    case 'start':
      recoverFromDisk(state, event.disk);
      return afterStart(step);
    case 'deliver':
      return onDeliver(step, event.from, event.message, event.snapshot?.digest);
    case 'timeout':
      return onTimeout(step, event.timer);
    case 'persisted':
      return onPersisted(step, event.write);
    case 'executed':
      return onExecuted(step, event.outcomes, event.isTentative ?? false);
    case 'queried':
      return onQueried(step, event.query, event.result);
    case 'peerUp':
      if (isReplica(state, event.peer)) send(step, event.peer, createStatusMessage(state));
      return;
    case 'snapshotTaken':
      assert(event.digest !== undefined, 'the runtime must supply the digest of a snapshot');
      return onSnapshotTaken(step, event.digest);
    case 'snapshotInstalled':
      return onSnapshotInstalled(step);
    case 'snapshotRejected':
      return onSnapshotRejected(step);
    case 'snapshotSent':
      return onSnapshotSent(step, event.to);
    // Requests arrive through the client process. Safety does not depend on clocks or links, and timers and
    // status messages ensure progress.
    case 'propose':
    case 'read':
    case 'control':
    case 'suspect':
    case 'trust':
    case 'indicated':
    case 'peerDown':
    case 'connectFailed':
    case 'speedChanged':
    case 'clockJumped':
      return;
  }
}

/**
 * Resumes from the recovered state: rechecks whether accepted slots have prepared, or resends VIEW-CHANGE if
 * a view change was in progress.
 */
function afterStart(step: Step): void {
  const { state } = step;
  startStatusTimer(step);
  if (state.isActive) for (const slot of slotsOf(state)) markPreparedIfQuorum(step, slot);
  else broadcast(step, { type: 'viewChange', viewChange: createOwnViewChange(state) });
  if (state.executed < state.stable.sequence) startFetch(step);
}

function onDeliver(step: Step, from: NodeId, message: PbftMessage, snapshotDigest: string | undefined): void {
  switch (message.type) {
    case 'request':
      return onRequest(step, from, message.request);
    case 'prePrepare':
      return onPrePrepare(step, message);
    case 'prepare':
      return onPrepare(step, message.prepare);
    case 'commit':
      return onCommit(step, from, message);
    case 'read':
      return onRead(step, from, message);
    case 'checkpoint':
      return onCheckpoint(step, message);
    case 'viewChange':
      return onViewChange(step, message.viewChange);
    case 'newView':
      return onNewView(step, message.newView);
    case 'batch':
      return onBatch(step, message);
    case 'status':
      return onStatus(step, from, message);
    case 'fetch':
      return onFetch(step, from, message);
    case 'state':
      // A state message is useless without its snapshot.
      if (snapshotDigest !== undefined) onState(step, from, message, snapshotDigest);
      return;
    case 'reply':
    case 'readReply':
      return;
  }
}

function onTimeout(step: Step, timer: string): void {
  if (timer === viewTimer) return onViewTimeout(step);
  if (timer === statusTimer) {
    onStatusTimeout(step);
    return followLoneViewChange(step);
  }
  assert(timer === fetchTimer, `unknown timer: ${timer}`);
  return onFetchTimeout(step);
}
