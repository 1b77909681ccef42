import { addTraceNote, type Epoch, mayAdoptPeerCounter, type NodeId } from '../core/index.js';
import { validateViewChange } from './certificates.js';
import { onCheckpointProven } from './checkpoints.js';
import { getCommittedProposal } from './extensions/catch-up.js';
import { idleFactor } from './extensions/status.js';
import type { PreparedCertificate, SignedNewView, SignedViewChange } from './messages.js';
import { onNewView as judgeNewView, sendNewViewIfReady } from './new-view.js';
import { slowMotionTimeoutsMs } from './options.js';
import { matchesRequest } from './requests.js';
import { getSortedSlots, hasAcceptedPrePrepare } from './slots.js';
import type { PbftState } from './state.js';
import {
  broadcast,
  createUnsignedStatement,
  isPrimary,
  isReplica,
  type PbftStepContext,
  persistView,
  viewTimerName,
} from './step.js';

/** The reason why a replica starts a view change. */
type ViewChangeReason =
  | 'request-not-executed'
  | 'batch-not-committed'
  | 'no-new-view'
  | 'others-left'
  | 'new-view-refused';

/**
 * Leaves the current view and broadcasts VIEW-CHANGE for `view` (section 4.4). From then on the replica
 * sends no votes in earlier views, even after a restart.
 */
export function startViewChange(step: PbftStepContext, view: Epoch, reason: ViewChangeReason): void {
  const { state } = step;
  state.view = view;
  state.isActive = false;
  state.newViewRecord = null;
  state.failedViews += 1;
  stopTimer(step);
  const write = persistView(step);
  const viewChange = createOwnViewChange(state);
  broadcast(step, { type: 'viewChange', viewChange }, write);
  addTraceNote(step, 'view-change', { view, reason });
  afterViewChanges(step);
}

/**
 * Creates and stores this replica's VIEW-CHANGE for the pending view, with all prepared certificates above
 * the stable checkpoint.
 */
export function createOwnViewChange(state: PbftState): SignedViewChange {
  const { view, stable, self } = state;
  const prepared: PreparedCertificate[] = [];
  for (const slot of getSortedSlots(state)) {
    if (slot.prepared !== null && slot.prepared.prePrepare.body.view < view) prepared.push(slot.prepared);
  }
  const viewChange = createUnsignedStatement(state, 'view-change', { view, stable, prepared });
  state.viewChanges[self] = { latest: viewChange, earlier: null };
  return viewChange;
}

/** Handles a VIEW-CHANGE, received directly or forwarded. It counts only if its certificates are valid. */
export function onViewChange(step: PbftStepContext, from: NodeId, viewChange: SignedViewChange): void {
  const { state } = step;
  const { signer, body } = viewChange;
  if (body.view < state.view || (body.view === state.view && state.isActive)) return;
  if (signer === state.self && body.view !== state.view) return;
  if (!mayAdoptPeerCounter(state, body.view, state.view)) return;
  const { checkpointInterval: interval, window } = state.options;
  const fault = validateViewChange(state.group, viewChange, { interval, window });
  if (fault !== null)
    return addTraceNote(step, 'view-change-refused', { from: signer, view: body.view, fault });
  if (isReplica(state, from)) {
    const others = state.viewChangesBySender[from]?.filter((each) => each.signer !== signer) ?? [];
    state.viewChangesBySender[from] = [...others, viewChange];
  }
  // A forwarded copy of this replica's own VIEW-CHANGE may date from before a restart.
  if (signer !== state.self) storeViewChange(state, viewChange);
  onCheckpointProven(step, body.stable);
  afterViewChanges(step);
}

/**
 * Stores a VIEW-CHANGE. For each replica, the latest is kept along with one earlier one, which a NEW-VIEW may
 * still reference.
 */
function storeViewChange(state: PbftState, viewChange: SignedViewChange): void {
  const { signer, body } = viewChange;
  const known = state.viewChanges[signer];
  if (known === undefined) {
    state.viewChanges[signer] = { latest: viewChange, earlier: null };
    return;
  }
  const { latest } = known;
  if (body.view < latest.body.view) known.earlier = viewChange;
  else if (body.view === latest.body.view) known.latest = viewChange;
  else state.viewChanges[signer] = { latest: viewChange, earlier: latest };
}

function afterViewChanges(step: PbftStepContext): void {
  if (joinViewChange(step)) return;
  sendNewViewIfReady(step);
  const { state } = step;
  if (state.isActive || state.timer === 'new-view') return;
  // Section 4.5.2: start the timer only once a quorum has reached this view. Otherwise this replica would run
  // ahead of the others.
  if (countViewChanges(state, state.view) >= state.group.quorum) startTimer(step, 'new-view');
}

/**
 * Joins a view change once f + 1 replicas have moved to later views, because at least one of them is correct
 * (section 4.5.2). Moves to the lowest of their views, and returns whether it did.
 */
function joinViewChange(step: PbftStepContext): boolean {
  const { state } = step;
  const later = laterViews(state);
  if (later.length < state.group.maxFaulty + 1) return false;
  startViewChange(step, Math.min(...later), 'others-left');
  return true;
}

/** Returns the views later than the current one for which other replicas have sent VIEW-CHANGE. */
function laterViews({ viewChanges, view, group, self }: PbftState): readonly Epoch[] {
  return group.replicas.flatMap((replica) => {
    const asked = viewChanges[replica]?.latest.body.view ?? 0;
    return replica !== self && asked > view ? [asked] : [];
  });
}

/**
 * Starts a view change if an accepted batch has not committed after a long delay, even if no client is
 * waiting for it. Fewer than f + 1 replicas may know that it committed, and then only a new view lets the
 * others execute it.
 *
 * A quorum must be in contact before, during and after the delay, so that a partitioned replica does not leave
 * the view alone. The delay restarts if contact is lost.
 */
export function startViewChangeIfStalled(step: PbftStepContext): void {
  const { state, now } = step;
  const proposal = getSortedSlots(state).find(
    (slot) => hasAcceptedPrePrepare(state, slot) && getCommittedProposal(state, slot) === null,
  )?.accepted?.body;
  const { stall } = state;
  // Long enough for one status message of an idle replica to be lost.
  const maxSilenceMs = (2 * idleFactor + 1) * state.options.statusMs;
  if (proposal === undefined) state.stall = null;
  else if (stall?.proposal.view !== proposal.view || stall.proposal.sequence !== proposal.sequence)
    state.stall = { proposal, since: now, deadline: null };
  else if (stall.deadline === null) {
    if (hasQuorumContactSince(state, stall.since)) stall.deadline = now + state.options.viewTimeoutMaxMs;
  } else if (!hasQuorumContactSince(state, now - maxSilenceMs)) state.stall = null;
  else if (hasQuorumContactSince(state, stall.deadline) && mayStartViewChange(state))
    startViewChange(step, state.view + 1, 'batch-not-committed');
}

/** Returns whether the replicas whose status arrived at or after `since` form a quorum with this one. */
function hasQuorumContactSince({ lastStatusAnswered, group }: PbftState, since: number): boolean {
  return Object.values(lastStatusAnswered).filter(({ at }) => at >= since).length + 1 >= group.quorum;
}

/** Counts the replicas that have sent VIEW-CHANGE for this view or a later one. */
function countViewChanges({ viewChanges, group }: PbftState, view: Epoch): number {
  return group.replicas.filter((replica) => (viewChanges[replica]?.latest.body.view ?? -1) >= view).length;
}

export function onNewView(step: PbftStepContext, from: NodeId, newView: SignedNewView): void {
  const { state } = step;
  const outcome = judgeNewView(step, from, newView);
  if (outcome !== 'refused' || newView.body.view !== state.view) return;
  // The primary has signed an invalid NEW-VIEW, so it is faulty. Move to the next view immediately.
  startViewChange(step, state.view + 1, 'new-view-refused');
}

/**
 * Starts a view change because a request was not executed in time or a NEW-VIEW did not arrive in time
 * (sections 4.4 and 4.5.2).
 */
export function onViewTimeout(step: PbftStepContext): void {
  const { state } = step;
  const { timer } = state;
  if (extendTimerForBacklog(step)) return;
  state.timer = 'none';
  state.timedRequest = null;
  if (timer === 'request' && state.isActive && mayStartViewChange(state))
    startViewChange(step, state.view + 1, 'request-not-executed');
  else if (timer === 'new-view' && !state.isActive) startViewChange(step, state.view + 1, 'no-new-view');
}

/**
 * Restarts the timeouts of a replica whose device has slept. It received no messages meanwhile, and if it
 * left the view alone, it could not vote until the next view change.
 */
export function onWakeFromSleep(step: PbftStepContext): void {
  const { state } = step;
  state.stall = null;
  if (state.timer === 'new-view') startTimer(step, 'new-view');
  // `updateRequestTimer` starts it again at the end of this step.
  else if (state.timer === 'request') stopTimer(step);
}

/**
 * Extends the short timeout of `fastViewChanges` if a full pipeline has executed meanwhile. When a whole class submits,
 * the timed request may be the last in a correct primary's queue. Extending it only once keeps a faulty primary from
 * starving a client.
 */
function extendTimerForBacklog({ state, effects }: PbftStepContext): boolean {
  const { timedRequest, executed, waiting, options } = state;
  if (timedRequest?.extendFrom === undefined || executed < timedRequest.extendFrom) return false;
  delete timedRequest.extendFrom;
  const rounds = Math.ceil(waiting.length / options.pipelineMax);
  const afterMs = Math.min(options.viewTimeoutMaxMs, rounds * options.viewTimeoutMs);
  effects.push({ type: 'setTimer', timer: viewTimerName, afterMs });
  return true;
}

/**
 * Returns whether this replica may start a view change when a request times out. A backup always may. The
 * primary may only if a backup has already left the view, because the remaining replicas may then lack a
 * quorum.
 */
function mayStartViewChange(state: PbftState): boolean {
  return !isPrimary(state) || laterViews(state).length > 0;
}

/**
 * Keeps the view timer running for one pending request at a time (section 4.4). The primary runs the timer
 * too; see `mayStartViewChange`.
 */
export function updateRequestTimer(step: PbftStepContext): void {
  const { state } = step;
  if (!state.isActive) return;
  const { timedRequest, waiting } = state;
  if (timedRequest !== null && waiting.some((each) => matchesRequest(each, timedRequest))) return;
  if (state.timer !== 'none') stopTimer(step);
  const [next] = waiting;
  if (next === undefined) return;
  const afterMs = startTimer(step, 'request');
  const { signer: client, body } = next.request;
  state.timedRequest = { client, number: body.number, remindAt: step.now + afterMs / 2 };
  if (state.options.fastViewChanges)
    state.timedRequest.extendFrom = state.executed + state.options.pipelineMax;
}

/** Starts the view timer with exponential backoff, and returns the timeout in milliseconds. */
function startTimer(step: PbftStepContext, timer: 'request' | 'new-view'): number {
  const { state } = step;
  const { viewTimeoutMs, viewTimeoutMaxMs, fastViewChanges } = state.options;
  state.timer = timer;
  const afterMs = Math.min(viewTimeoutMaxMs, viewTimeoutMs * 2 ** Math.min(state.failedViews, 32));
  // In slow motion, the timeout doubles only after every replica has failed as the primary.
  const rotations = Math.floor(state.failedViews / state.group.replicas.length);
  const slowMotionMs = Math.min(afterMs, slowMotionTimeoutsMs.view * 2 ** rotations);
  step.effects.push({
    type: 'setTimer',
    timer: viewTimerName,
    afterMs,
    ...(fastViewChanges && { slowMotionMs }),
  });
  return afterMs;
}

function stopTimer(step: PbftStepContext): void {
  step.state.timer = 'none';
  step.state.timedRequest = null;
  step.effects.push({ type: 'cancelTimer', timer: viewTimerName });
}
