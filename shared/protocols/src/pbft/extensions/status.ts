import { isRuleDisabled, type NodeId } from '../../core/index.js';
import { startStateTransferIfBehind } from '../checkpoints.js';
import type { Batch, Digest, SequenceNumber, StatusMessage } from '../messages.js';
import { getMissingBatchDigests } from '../new-view.js';
import { slowMotionTimeoutsMs } from '../options.js';
import { getPrimaryForView } from '../replica-group.js';
import { matchesRequest } from '../requests.js';
import type { PbftReason } from '../rules.js';
import {
  findStoredBatch,
  getSlotPhase,
  getSortedSlots,
  hasAcceptedPrePrepare,
  isPrepared,
} from '../slots.js';
import type { PbftState, SequenceSlot } from '../state.js';
import {
  broadcast,
  isPrimary,
  isReplica,
  type PbftStepContext,
  sendToReplica,
  statusTimerName,
} from '../step.js';
import { getMissingLearnedDigests, sendCommitReport } from './catch-up.js';

/** An idle replica broadcasts its progress only once in this many timer ticks. */
export const idleFactor = 8;
/**
 * Maximum bytes of batches retransmitted in response to one status message, although a single batch may be
 * larger. Other retransmitted messages are small and not counted.
 */
const maxBatchBytesPerAnswer = 1024 * 1024;

/**
 * Broadcasts this replica's status if it has stalled, so that others retransmit lost messages. A replica that is making
 * progress does not ask, because that would only duplicate messages in flight.
 */
export function onStatusTimeout(step: PbftStepContext): void {
  const { state } = step;
  startStateTransferIfBehind(step);
  const progress = progressOf(state);
  const isStalled = isBusy(state) && progress === state.lastProgress;
  state.lastProgress = progress;
  state.statusTicks += 1;
  if (isStalled || state.statusTicks >= idleFactor) {
    state.statusTicks = 0;
    broadcast(step, createStatusMessage(state));
  }
  remindPrimary(step);
  startStatusTimer(step);
}

/**
 * Immediately requests the batches that this replica knows only by their digests, because a new view may
 * time out before the next status tick.
 */
export function requestMissingBatches(step: PbftStepContext): void {
  if (!step.state.lacksBatch) return;
  step.state.lacksBatch = false;
  broadcast(step, createStatusMessage(step.state));
}

/**
 * Forwards the awaited request to the primary again before the view-change timer expires. The primary may
 * have dropped the first copy because its queue was full.
 */
function remindPrimary(step: PbftStepContext): void {
  const { timedRequest, waiting, isActive, group, view } = step.state;
  if (timedRequest === null || step.now < timedRequest.remindAt || !isActive || isPrimary(step.state)) return;
  const awaited = waiting.find((each) => matchesRequest(each, timedRequest));
  if (awaited !== undefined)
    sendToReplica(step, getPrimaryForView(group, view), { type: 'request', request: awaited.request });
}

export function startStatusTimer(step: PbftStepContext): void {
  const { statusMs, fastViewChanges } = step.state.options;
  step.effects.push({
    type: 'setTimer',
    timer: statusTimerName,
    afterMs: statusMs,
    ...(fastViewChanges && { slowMotionMs: slowMotionTimeoutsMs.status }),
  });
}

export function createStatusMessage(state: PbftState): StatusMessage {
  const { view, isActive, stable, executed, viewChanges } = state;
  const open = firstOpen(state);
  const phases: number[] = [];
  if (isActive) {
    const last = getSortedSlots(state).at(-1)?.sequence ?? 0;
    for (let sequence = open; sequence <= last; sequence++)
      phases.push(getReportedPhase(state, state.slots[sequence]));
  }
  const known = Object.values(viewChanges).filter(({ latest }) => latest.body.view === view);
  const missing = new Set([...getMissingLearnedDigests(state), ...getMissingBatchDigests(state)]);
  return {
    type: 'status',
    view,
    isActive,
    stable: stable.sequence,
    executed,
    open,
    phases,
    missing: [...missing].slice(0, state.options.window),
    viewChanges: isActive ? [] : known.map(({ latest }) => latest.signer),
  };
}

/**
 * Returns the slot's phase, or 3 if votes are of no use any more: the replica has learned what committed, and has either
 * prepared or accepted another batch in this view. A misled backup would otherwise ask for them until the next checkpoint.
 */
function getReportedPhase(state: PbftState, slot: SequenceSlot | undefined): number {
  const phase = getSlotPhase(state, slot);
  if (phase === 0 || !slot?.learned) return phase;
  return phase === 2 || slot.learned.proposal.digest !== slot.accepted?.body.digest ? 3 : phase;
}

/**
 * Summarises the replica's progress as a string. If the string is the same at two ticks, the replica has
 * stalled.
 */
function progressOf(state: PbftState): string {
  const { view, isActive, stable, executed } = state;
  const open = firstOpen(state);
  return [view, isActive, stable.sequence, executed, open, getReportedPhase(state, state.slots[open])].join(
    ' ',
  );
}

/**
 * Returns the first sequence number that has not committed in the current view. It may have been executed in
 * an earlier view, but other replicas may still need this replica's votes to commit it.
 */
function firstOpen(state: PbftState): SequenceNumber {
  let open = state.stable.sequence + 1;
  while (getReportedPhase(state, state.slots[open]) === 3) open += 1;
  return open;
}

/**
 * Returns whether the slot has a pre-prepare or a vote from the current view or a later one, but has not
 * committed.
 */
function isInProgress(state: PbftState, slot: SequenceSlot): boolean {
  if (getReportedPhase(state, slot) === 3) return false;
  const votes = [...Object.values(slot.prepares).map(({ body }) => body), ...Object.values(slot.commits)];
  return hasAcceptedPrePrepare(state, slot) || votes.some(({ view }) => view >= state.view);
}

function isBusy(state: PbftState): boolean {
  const { isActive, waiting, ahead, fetch, snapshot, stable } = state;
  const isUnstable = (snapshot?.meta.sequence ?? 0) > stable.sequence;
  return (
    !isActive ||
    waiting.length > 0 ||
    getSortedSlots(state).some((slot) => isInProgress(state, slot)) ||
    getMissingLearnedDigests(state).length > 0 ||
    ahead !== null ||
    fetch !== null ||
    isUnstable
  );
}

/** Answers a status message by retransmitting the messages that its sender is missing. */
export function onStatus(step: PbftStepContext, from: NodeId, status: StatusMessage): PbftReason {
  const { state } = step;
  if (!isReplica(state, from) || from === state.self) return { code: 'not-permitted' };
  const last = state.lastStatusAnswered[from];
  // Rate-limit per replica, because each answer consists of many messages.
  if (last !== undefined && step.now - last.at < state.options.statusMs / 4)
    return { code: 'status-too-soon' };
  const text = JSON.stringify(status);
  // A replica that repeats the same status may be unable to receive (a one-way link failure), so send only
  // what it needs next. The rest follows once its status changes.
  const isRepeated = last?.status === text;
  // Repeats advance the turn by one. By the clock, a periodic status could always select the same backup.
  const turn = isRepeated ? last.turn + 1 : Math.floor(step.now / state.options.statusMs);
  state.lastStatusAnswered[from] = { status: text, at: step.now, turn };
  resendCheckpoint(step, from, status);
  resendBatches(step, from, status.missing.slice(0, state.options.window), isRepeated);
  if (status.view < state.view || (status.view === state.view && !status.isActive))
    resendView(step, from, status);
  else if (status.view === state.view && state.isActive) resendSlots(step, from, status, isRepeated);
  // Within one view, retransmitted votes normally suffice. A repeated status shows that they did not.
  // A short view timeout would expire before a misled backup could repeat its status.
  const isInSameView = status.view === state.view && status.isActive && state.isActive;
  if (!isInSameView || isRepeated || state.options.fastViewChanges)
    sendCommitReport(step, from, status.executed);
  return { code: 'status' };
}

function resendCheckpoint(step: PbftStepContext, from: NodeId, { stable }: StatusMessage): void {
  const { state } = step;
  if (stable < state.stable.sequence)
    sendToReplica(step, from, { type: 'checkpoint', checkpoints: state.stable.proof });
  const own = state.checkpoints[state.self]?.filter(({ body }) => body.sequence > stable) ?? [];
  if (own.length > 0) sendToReplica(step, from, { type: 'checkpoint', checkpoints: own });
}

function resendBatches(
  step: PbftStepContext,
  from: NodeId,
  missing: readonly Digest[],
  isRepeated: boolean,
): void {
  let bytes = 0;
  for (const digest of missing) {
    if (bytes >= maxBatchBytesPerAnswer) return;
    const batch = getSortedSlots(step.state).reduce<Batch | null>(
      (found, slot) => found ?? findStoredBatch(slot, digest),
      null,
    );
    if (batch === null) continue;
    sendToReplica(step, from, { type: 'batch', batch });
    if (isRepeated) return;
    bytes += bytesOf(batch);
  }
}

function bytesOf(batch: Batch): number {
  return batch.flatMap(({ body }) => body.operations).reduce((sum, { length }) => sum + length, 0);
}

function resendView(step: PbftStepContext, from: NodeId, status: StatusMessage): void {
  const { state } = step;
  const { newViewRecord, durability } = state;
  const after = durability.viewWrite;
  if (state.isActive) {
    if (newViewRecord === null || !shouldRetransmit(state, from, state.view)) return;
    for (const viewChange of newViewRecord.viewChanges)
      sendToReplica(step, from, { type: 'viewChange', viewChange }, after);
    sendToReplica(step, from, { type: 'newView', newView: newViewRecord.newView }, after);
    return;
  }
  const own = state.viewChanges[state.self]?.latest;
  if (own === undefined || (status.view === state.view && status.viewChanges.includes(state.self))) return;
  sendToReplica(step, from, { type: 'viewChange', viewChange: own }, after);
}

/**
 * Returns whether this replica should retransmit a message that the primary signed. The primary always does.
 * Backups also do, one at a time in rotation, in case the primary is withholding the message.
 */
function shouldRetransmit(state: PbftState, to: NodeId, about: number): boolean {
  const { replicas } = state.group;
  const turn = state.lastStatusAnswered[to]?.turn ?? 0;
  return isPrimary(state) || replicas[(about + turn) % replicas.length] === state.self;
}

/**
 * Retransmits the messages for the slots that replica `from` has not committed in this view. A repeated status
 * gets only the first of them and the first that it has not executed. These differ if the replica has executed
 * a batch that may never commit in this view.
 */
function resendSlots(
  step: PbftStepContext,
  from: NodeId,
  { open, executed, phases }: StatusMessage,
  isRepeated: boolean,
): void {
  const { state } = step;
  const lastReproposed = state.newViewRecord?.newView.body.prePrepares.at(-1)?.body.sequence ?? 0;
  let [slotCount, bytes] = [0, 0];
  for (const slot of getSortedSlots(state)) {
    if (slot.sequence < open || !hasAcceptedPrePrepare(state, slot)) continue;
    const phase = phases[slot.sequence - open] ?? 0;
    const isExecuted = slot.sequence <= executed;
    if (phase === 3 || (isRepeated && isExecuted && slotCount > 0)) continue;
    // The receiver has the NEW-VIEW's pre-prepares, and `resendBatches` supplies their batches. Those may
    // contain unverified signatures, so a PRE-PREPARE could be rejected as forged.
    const hasPrePrepare = slot.sequence <= lastReproposed;
    resendSlot(step, from, slot, hasPrePrepare ? Math.max(phase, 1) : phase);
    if (phase < 1) bytes += bytesOf(slot.batch ?? []);
    slotCount += 1;
    if (isRepeated ? !isExecuted : bytes >= maxBatchBytesPerAnswer) return;
  }
}

/**
 * Retransmits the messages that replica `from` lacks for one sequence number. Backups take turns to forward
 * the pre-prepare too, in case the primary withheld it.
 */
function resendSlot(step: PbftStepContext, from: NodeId, slot: SequenceSlot, phase: number): void {
  const { state } = step;
  const { accepted, batch, ownPrepare, isAcceptedDurable, sequence } = slot;
  if (
    phase < 1 &&
    accepted !== null &&
    batch !== null &&
    isAcceptedDurable &&
    shouldRetransmit(state, from, sequence)
  ) {
    sendToReplica(step, from, { type: 'prePrepare', prePrepare: accepted, batch });
  }
  if (phase < 2 && ownPrepare !== null && isAcceptedDurable)
    sendToReplica(step, from, { type: 'prepare', prepare: ownPrepare });
  if (isRuleDisabled(state, 'commit-phase')) return;
  if (isPrepared(state, slot) && slot.isPreparedDurable && slot.prepared !== null) {
    sendToReplica(step, from, { type: 'commit', ...slot.prepared.prePrepare.body });
  }
}
