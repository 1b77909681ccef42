import { admitJump, note, type Reign } from '../../core/index.js';
import { viewChangeFault } from './certificates.js';
import { noteStable } from './checkpoints.js';
import { viewChangeDigest } from './digests.js';
import { rollBack } from './execution.js';
import type { PreparedCertificate, SignedNewView, SignedViewChange } from './messages.js';
import { beginViewIfAgreed, onNewView as judgeNewView } from './new-view.js';
import { isNamed } from './requests.js';
import { slotsOf } from './slots.js';
import type { PbftState } from './state.js';
import { broadcast, isPrimary, recordView, type Step, statementOf, viewTimer } from './step.js';

/** Why a replica leaves a view. */
type Reason = 'request-not-executed' | 'no-new-view' | 'others-left' | 'one-left-alone' | 'new-view-refused';

/** 4.4: asks for a view. From now on nothing of an earlier one is accepted, after a restart neither. */
export function startViewChange(step: Step, view: Reign, reason: Reason): void {
  const { state } = step;
  state.view = view;
  state.isActive = false;
  rollBack(step);
  state.begun = null;
  state.failedViews += 1;
  stopTimer(step);
  const write = recordView(step);
  const viewChange = ownViewChange(state);
  broadcast(step, { type: 'viewChange', viewChange }, write);
  note(step, 'view-change', { view, reason });
  afterViewChanges(step);
}

/** The own VIEW-CHANGE for the view that is waited for: everything that prepared here above the stable checkpoint. */
export function ownViewChange(state: PbftState): SignedViewChange {
  const { view, stable, self } = state;
  const prepared: PreparedCertificate[] = [];
  for (const slot of slotsOf(state)) {
    if (slot.prepared !== null && slot.prepared.prePrepare.body.view < view) prepared.push(slot.prepared);
  }
  const viewChange = statementOf(state, 'view-change', { view, stable, prepared });
  state.viewChanges[self] = { latest: viewChange, earlier: null };
  return viewChange;
}

/** Somebody asks for a view, or somebody passes on that it did; it counts when its certificates hold. */
export function onViewChange(step: Step, viewChange: SignedViewChange): void {
  const { state } = step;
  const { signer, body } = viewChange;
  if (body.view < state.view || (body.view === state.view && state.isActive)) return;
  if (signer === state.self && body.view !== state.view) return;
  if (!admitJump(state, body.view, state.view)) return;
  const { checkpointInterval: interval, window } = state.options;
  const fault = viewChangeFault(state.group, viewChange, { interval, window });
  if (fault !== null) return note(step, 'view-change-refused', { from: signer, view: body.view, fault });
  keepViewChange(state, viewChange);
  noteStable(step, body.stable);
  afterViewChanges(step);
}

/** Of each replica the newest, and one that came before it, by which a view may still begin here. */
function keepViewChange(state: PbftState, viewChange: SignedViewChange): void {
  const { signer, body } = viewChange;
  const known = state.viewChanges[signer];
  if (known === undefined) {
    state.viewChanges[signer] = { latest: viewChange, earlier: null };
    return;
  }
  const { latest } = known;
  // A restarted replica has asked anew, and the view may begin with what it had said before.
  const isOwnOfBefore = signer === state.self && viewChangeDigest(latest) !== viewChangeDigest(viewChange);
  if (body.view < latest.body.view || isOwnOfBefore) known.earlier = viewChange;
  else if (body.view === latest.body.view) known.latest = viewChange;
  else state.viewChanges[signer] = { latest: viewChange, earlier: latest };
}

function afterViewChanges(step: Step): void {
  if (join(step)) return;
  beginViewIfAgreed(step);
  const { state } = step;
  if (state.isActive || state.timer === 'new-view') return;
  // 4.5.2: not before a quorum has come to it, or this replica would run ahead of all others.
  if (countFrom(state, state.view) >= state.group.quorum) startTimer(step, 'new-view');
}

/** 4.5.2: an honest replica is among f + 1 that have gone on, so there is a reason to: to the least of their views. */
function join(step: Step): boolean {
  const { state } = step;
  const later = laterViews(state);
  if (later.length < state.group.faults + 1) return false;
  startViewChange(step, Math.min(...later), 'others-left');
  return true;
}

/** The views that others have asked for beyond this one. */
function laterViews({ viewChanges, view, group, self }: PbftState): readonly Reign[] {
  return group.replicas.flatMap((replica) => {
    const asked = viewChanges[replica]?.latest.body.view ?? 0;
    return replica !== self && asked > view ? [asked] : [];
  });
}

/**
 * Where every answer takes a quorum (5.1.3) a client may need the word of one that has left the view alone, and executes nothing in it. So the
 * others follow, after the longest wait for a view: a liar can't make them change views any faster.
 */
export function followWhoLeftAlone(step: Step): void {
  const { state, now } = step;
  const { options, isActive } = state;
  const later = options.readOnlyOptimisation && isActive ? laterViews(state) : [];
  if (later.length === 0) state.leftAloneSince = null;
  else state.leftAloneSince ??= now;
  if (state.leftAloneSince === null || now - state.leftAloneSince < options.viewTimeoutMaxMs) return;
  state.leftAloneSince = null;
  startViewChange(step, Math.min(...later), 'one-left-alone');
}

/** Replicas that have asked for this view or a later one. */
function countFrom({ viewChanges, group }: PbftState, view: Reign): number {
  return group.replicas.filter((replica) => (viewChanges[replica]?.latest.body.view ?? -1) >= view).length;
}

export function onNewView(step: Step, newView: SignedNewView): void {
  const { state } = step;
  const verdict = judgeNewView(step, newView);
  if (verdict !== 'refused' || newView.body.view !== state.view) return;
  // Its primary has signed what V does not demand: nothing better is to be expected of it.
  startViewChange(step, state.view + 1, 'new-view-refused');
}

/** 4.4, 4.5.2: a request was not executed in time, or the new view has not begun in time. */
export function onViewTimeout(step: Step): void {
  const { state } = step;
  const { timer } = state;
  state.timer = 'none';
  state.timed = null;
  if (timer === 'request' && state.isActive && mayLeave(state))
    startViewChange(step, state.view + 1, 'request-not-executed');
  else if (timer === 'new-view' && !state.isActive) startViewChange(step, state.view + 1, 'no-new-view');
}

/**
 * A backup leaves its primary. A primary leaves its own view where a backup has left it before, though f + 1 have not: without that one
 * no quorum may be left to execute what it waits for, and who has executed it already has no reason to leave.
 */
function mayLeave(state: PbftState): boolean {
  return !isPrimary(state) || laterViews(state).length > 0;
}

/** 4.4: a replica waits for one request at a time; when that one is executed, for the next. The primary too: see `mayLeave`. */
export function watchRequests(step: Step): void {
  const { state } = step;
  if (!state.isActive) return;
  const { timed, waiting } = state;
  if (timed !== null && waiting.some((each) => isNamed(each, timed))) return;
  if (state.timer !== 'none') stopTimer(step);
  const [next] = waiting;
  if (next === undefined) return;
  const afterMs = startTimer(step, 'request');
  const { signer: client, body } = next.request;
  state.timed = { client, number: body.number, remindAt: step.now + afterMs / 2 };
}

/** Answers with how long it waits, in ms. */
function startTimer(step: Step, timer: 'request' | 'new-view'): number {
  const { state } = step;
  const { viewTimeoutMs, viewTimeoutMaxMs } = state.options;
  state.timer = timer;
  const afterMs = Math.min(viewTimeoutMaxMs, viewTimeoutMs * 2 ** Math.min(state.failedViews, 32));
  step.effects.push({ type: 'setTimer', timer: viewTimer, afterMs });
  return afterMs;
}

function stopTimer(step: Step): void {
  step.state.timer = 'none';
  step.state.timed = null;
  step.effects.push({ type: 'cancelTimer', timer: viewTimer });
}
