import { getBallotOwner } from '../common/log/index.js';
import { addTraceNote, isRuleDisabled, mayAdoptPeerCounter, type NodeId } from '../core/index.js';
import type { Accept, Prepare } from './messages.js';
import { type PaxosStepContext, persistValue, sendMessage } from './step.js';
import { summarizeValue } from './value.js';

export const acceptorStorageKey = 'acceptor';

/**
 * Handles Prepare (phase 1b): promises to accept no lower ballot, and reports the highest-numbered proposal
 * accepted so far.
 */
export function onPrepare(step: PaxosStepContext, from: NodeId, { ballot }: Prepare): void {
  const { acceptor } = step.state;
  if (!isValidBallotRequest(step, from, ballot)) return;
  if (ballot < acceptor.promised) return refuse(step, from, ballot);
  // A repeated Prepare gets the same promise again, without another disk write.
  if (ballot > acceptor.promised) {
    acceptor.promised = ballot;
    persistAcceptor(step);
    addTraceNote(step, 'promised', { to: from, ballot });
  }
  sendMessage(step, from, { type: 'promise', ballot, accepted: acceptor.accepted }, step.state.acceptorWrite);
}

/**
 * Handles Accept (phase 2b): accepts the proposal unless a higher ballot was promised, and notifies all
 * learners.
 */
export function onAccept(step: PaxosStepContext, from: NodeId, { ballot, value }: Accept): void {
  const { acceptor, self, peers } = step.state;
  if (!isValidBallotRequest(step, from, ballot)) return;
  if (ballot < acceptor.promised && !isRuleDisabled(step.state, 'keep-promise'))
    return refuse(step, from, ballot);
  if (acceptor.accepted?.ballot === ballot) return sendAccepted(step, from);
  const broken = acceptor.promised > ballot && { promised: acceptor.promised };
  acceptor.promised = ballot;
  acceptor.accepted = { ballot, value };
  persistAcceptor(step);
  addTraceNote(step, 'accepted', { ballot, ...summarizeValue(value), ...broken });
  for (const learner of [self, ...peers]) sendAccepted(step, learner);
}

/** Sends the highest-numbered accepted proposal, if there is one, to `to`. */
export function sendAccepted(step: PaxosStepContext, to: NodeId): void {
  const { acceptor, acceptorWrite } = step.state;
  if (acceptor.accepted !== null)
    sendMessage(step, to, { type: 'accepted', ...acceptor.accepted }, acceptorWrite);
}

/**
 * Returns whether this node is an acceptor, the sender owns the ballot, and the ballot is not an implausibly
 * large jump.
 */
function isValidBallotRequest({ state }: PaxosStepContext, from: NodeId, ballot: number): boolean {
  const { self, acceptors, acceptor, voters } = state;
  return (
    acceptors.includes(self) &&
    getBallotOwner(ballot, voters) === from &&
    mayAdoptPeerCounter(state, ballot, acceptor.promised)
  );
}

/** Rejects a ballot. A rejection makes no promise, so it does not wait for a disk write. */
function refuse(step: PaxosStepContext, to: NodeId, ballot: number): void {
  const { promised } = step.state.acceptor;
  addTraceNote(step, 'ballot-refused', { to, ballot, promised });
  sendMessage(step, to, { type: 'refused', ballot, promised });
}

function persistAcceptor(step: PaxosStepContext): void {
  const { promised, accepted } = step.state.acceptor;
  step.state.acceptorWrite = persistValue(step, acceptorStorageKey, { promised, accepted });
}
