import { nextBallot } from '../common/log/index.js';
import {
  addTraceNote,
  assert,
  isRuleDisabled,
  majority,
  mayAdoptPeerCounter,
  type NodeId,
  nextInt,
} from '../core/index.js';
import type { BallotRefusedMessage, PaxosMessage, PaxosValue, PromiseMessage, Proposal } from './messages.js';
import { type PaxosStepContext, persistValue, sendMessage } from './step.js';
import { summarizeValue } from './value.js';

export const proposerStorageKey = 'proposer';
export const ballotTimerName = 'ballot';

/** Maximum number of times that the backoff doubles after repeated pre-emption. */
export const maxBackoffDoublings = 4;

/** Starts proposing `value`, unless this node is already proposing one. */
export function proposeValue(step: PaxosStepContext, value: PaxosValue): void {
  const { proposer } = step.state;
  proposer.value ??= value;
  if (proposer.ballot.phase === 'idle') startBallot(step);
}

/**
 * Starts phase 1a with a ballot that this node has never used. The ballot is persisted, so that it is not
 * reused after a restart.
 */
export function startBallot(step: PaxosStepContext): void {
  const { proposer, acceptor, self, voters } = step.state;
  const ballot = nextBallot(
    Math.max(proposer.lastBallot, proposer.highestRejection, acceptor.promised),
    self,
    voters,
  );
  if (ballot === null) {
    // Only a Byzantine node can exhaust the ballot numbers.
    addTraceNote(step, 'no-ballot-left', { highest: proposer.highestRejection });
    return endBallot(step);
  }
  proposer.lastBallot = ballot;
  proposer.ballot = { phase: 'preparing', ballot, promises: {} };
  step.state.proposerWrite = persistValue(step, proposerStorageKey, ballot);
  addTraceNote(step, 'ballot-begun', { ballot });
  sendToAcceptors(step);
}

/** Sends the current phase's request to all acceptors that have not responded, and sets the retry timer. */
function sendToAcceptors(step: PaxosStepContext): void {
  const { state, effects } = step;
  for (const acceptor of state.acceptors) sendPhaseRequestToAcceptor(step, acceptor);
  effects.push({ type: 'setTimer', timer: ballotTimerName, afterMs: state.options.retryMs });
}

/** Sends the current phase's request to one acceptor, unless it has already responded. */
export function sendPhaseRequestToAcceptor(step: PaxosStepContext, acceptor: NodeId): void {
  const message = requestTo(step, acceptor);
  if (message !== null) sendMessage(step, acceptor, message, step.state.proposerWrite);
}

function requestTo({ state }: PaxosStepContext, acceptor: NodeId): PaxosMessage | null {
  const { proposer, learner, acceptors } = state;
  const { ballot } = proposer;
  if (!acceptors.includes(acceptor)) return null;
  if (ballot.phase === 'preparing') {
    return Object.hasOwn(ballot.promises, acceptor) ? null : { type: 'prepare', ballot: ballot.ballot };
  }
  if (ballot.phase !== 'accepting') return null;
  const { ballot: number, value } = ballot;
  return learner.accepted[acceptor]?.ballot === number ? null : { type: 'accept', ballot: number, value };
}

/**
 * Records a promise, and starts phase 2a once a majority has promised. It proposes the first of these that
 * exists:
 * 1. the value of the highest-numbered proposal that the promises report
 * 2. the value that its user submitted
 * 3. a value that it has seen accepted
 */
export function onPromise(step: PaxosStepContext, from: NodeId, { ballot, accepted }: PromiseMessage): void {
  const { proposer, learner, acceptors } = step.state;
  const current = proposer.ballot;
  if (current.phase !== 'preparing' || current.ballot !== ballot || !acceptors.includes(from)) return;
  current.promises[from] = accepted;
  const promises = Object.values(current.promises);
  if (promises.length < majority(acceptors.length)) return;
  const highest = isRuleDisabled(step.state, 'adopt-accepted-value') ? null : highestProposal(promises);
  const value = highest?.value ?? proposer.value ?? highestProposal(Object.values(learner.accepted))?.value;
  assert(value !== undefined, 'a proposer has a value when it starts a ballot');
  if (highest === null) addTraceNote(step, 'value-free', { ballot, ...summarizeValue(value) });
  else addTraceNote(step, 'value-bound', { ballot, ...summarizeValue(value), earlier: highest.ballot });
  proposer.ballot = { phase: 'accepting', ballot, value };
  sendToAcceptors(step);
}

function highestProposal(promises: readonly (Proposal | null)[]): Proposal | null {
  let highest: Proposal | null = null;
  for (const accepted of promises) {
    if (accepted !== null && accepted.ballot > (highest?.ballot ?? 0)) highest = accepted;
  }
  return highest;
}

/** Abandons a ballot that an acceptor has rejected, and schedules a higher one after a random backoff. */
export function onRefused(
  step: PaxosStepContext,
  from: NodeId,
  { ballot, promised }: BallotRefusedMessage,
): void {
  const { state, effects } = step;
  const { proposer, acceptors, options, random } = state;
  const current = proposer.ballot;
  if (!('ballot' in current) || current.ballot !== ballot || !acceptors.includes(from)) return;
  if (!mayAdoptPeerCounter(state, promised, ballot)) return;
  proposer.highestRejection = promised;
  proposer.preempted += 1;
  addTraceNote(step, 'pre-empted', { ballot, promised, from });
  if (options.backoffMs === 0) return startBallot(step);
  proposer.ballot = { phase: 'waiting' };
  const maxBackoffMs = options.backoffMs * 2 ** Math.min(proposer.preempted - 1, maxBackoffDoublings);
  effects.push({ type: 'setTimer', timer: ballotTimerName, afterMs: nextInt(random, 1, maxBackoffMs) });
}

export function onBallotTimeout(step: PaxosStepContext): void {
  const { phase } = step.state.proposer.ballot;
  if (phase === 'waiting') startBallot(step);
  else if (phase !== 'idle') sendToAcceptors(step);
}

/** Makes the proposer idle and cancels its retry timer. */
export function endBallot({ state, effects }: PaxosStepContext): void {
  state.proposer.ballot = { phase: 'idle' };
  state.proposer.preempted = 0;
  effects.push({ type: 'cancelTimer', timer: ballotTimerName });
}
