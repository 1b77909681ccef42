import { checkBallot } from '../common/log/index.js';
import { addTraceNote, isRuleDisabled, type NodeId } from '../core/index.js';
import type { Accept, Prepare } from './messages.js';
import type { PaxosReason } from './rules.js';
import { explain, type PaxosStepContext, persistValue, sendMessage } from './step.js';
import { previewValue, summarizeValue } from './value.js';

export const acceptorStorageKey = 'acceptor';

/**
 * Handles Prepare (phase 1b): promises to accept no lower ballot, and reports the highest-numbered proposal
 * accepted so far.
 */
export function onPrepare(step: PaxosStepContext, from: NodeId, { ballot }: Prepare): PaxosReason {
  const { acceptor } = step.state;
  const { promised, accepted } = acceptor;
  const invalid = checkRequest(step, from, ballot);
  if (invalid !== null) return invalid;
  if (ballot < promised) return refuse(step, from, ballot, 'prepare-too-low');
  // A repeated Prepare gets the same promise again, without another disk write.
  if (ballot > promised) {
    acceptor.promised = ballot;
    if (isRuleDisabled(step.state, 'save-promises')) explain(step, { code: 'promise-unsaved', ballot });
    else persistAcceptor(step);
    addTraceNote(step, 'promised', { to: from, ballot });
  }
  sendMessage(step, from, { type: 'promise', ballot, accepted }, step.state.acceptorWrite);
  if (ballot === promised) return { code: 'promise-repeated', ballot };
  if (accepted === null) return { code: 'promised', ballot, promised };
  const report = { earlier: accepted.ballot, value: previewValue(accepted.value) };
  return { code: 'value-reported', ballot, promised, ...report };
}

/**
 * Handles Accept (phase 2b): accepts the proposal unless a higher ballot was promised, and notifies all
 * learners.
 */
export function onAccept(step: PaxosStepContext, from: NodeId, { ballot, value }: Accept): PaxosReason {
  const { acceptor, self, peers } = step.state;
  const { promised } = acceptor;
  const invalid = checkRequest(step, from, ballot);
  if (invalid !== null) return invalid;
  if (ballot < promised && !isRuleDisabled(step.state, 'keep-promise'))
    return refuse(step, from, ballot, 'accept-too-low');
  if (acceptor.accepted?.ballot === ballot) {
    sendAccepted(step, from);
    return { code: 'accept-repeated', ballot };
  }
  const broken = ballot < promised && { promised };
  acceptor.promised = ballot;
  acceptor.accepted = { ballot, value };
  persistAcceptor(step);
  addTraceNote(step, 'accepted', { ballot, ...summarizeValue(value), ...broken });
  for (const learner of [self, ...peers]) sendAccepted(step, learner);
  return { code: broken ? 'promise-broken' : 'accepted', ballot, promised, value: previewValue(value) };
}

/** Sends the highest-numbered accepted proposal, if there is one, to `to`. */
export function sendAccepted(step: PaxosStepContext, to: NodeId): void {
  const { acceptor, acceptorWrite } = step.state;
  if (acceptor.accepted !== null)
    sendMessage(step, to, { type: 'accepted', ...acceptor.accepted }, acceptorWrite);
}

/** Returns why this node ignores a Prepare or an Accept, or null if it is an acceptor and the ballot is valid. */
function checkRequest({ state }: PaxosStepContext, from: NodeId, ballot: number): PaxosReason | null {
  if (!state.acceptors.includes(state.self)) return { code: 'not-permitted' };
  return checkBallot(state, from, ballot, state.acceptor.promised);
}

/** Rejects a ballot. A rejection makes no promise, so it does not wait for a disk write. */
function refuse(
  step: PaxosStepContext,
  to: NodeId,
  ballot: number,
  code: 'prepare-too-low' | 'accept-too-low',
): PaxosReason {
  const { promised } = step.state.acceptor;
  addTraceNote(step, 'ballot-refused', { to, ballot, promised });
  sendMessage(step, to, { type: 'refused', ballot, promised });
  return { code, ballot, promised };
}

function persistAcceptor(step: PaxosStepContext): void {
  const { promised, accepted } = step.state.acceptor;
  step.state.acceptorWrite = persistValue(step, acceptorStorageKey, { promised, accepted });
}
