import { nextBallot } from '../common/log/index.js';
import {
  addTraceNote,
  assert,
  isRuleDisabled,
  mayAdoptPeerCounter,
  type NodeId,
  nextInt,
} from '../core/index.js';
import type { BallotRefusedMessage, PaxosMessage, PaxosValue, PromiseMessage, Proposal } from './messages.js';
import { getPhaseQuorumSize } from './roles.js';
import type { PaxosReason } from './rules.js';
import { explain, type PaxosStepContext, persistValue, sendMessage } from './step.js';
import { previewValue, summarizeValue } from './value.js';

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
  const highest = Math.max(proposer.lastBallot, proposer.highestRejection, acceptor.promised);
  const ballot = nextBallot(highest, self, voters);
  if (ballot === null) {
    // Only a Byzantine node can exhaust the ballot numbers.
    addTraceNote(step, 'no-ballot-left', { highest: proposer.highestRejection });
    return endBallot(step);
  }
  proposer.lastBallot = ballot;
  proposer.ballot = { phase: 'preparing', ballot, promises: {} };
  step.state.proposerWrite = persistValue(step, proposerStorageKey, ballot);
  addTraceNote(step, 'ballot-begun', { ballot });
  explain(step, { code: 'ballot-started', ballot, highest });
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

/** Records a promise, and starts phase 2a once a quorum has promised. */
export function onPromise(
  step: PaxosStepContext,
  from: NodeId,
  { ballot, accepted }: PromiseMessage,
): PaxosReason {
  const { proposer, acceptors, options } = step.state;
  const current = proposer.ballot;
  if (!acceptors.includes(from)) return { code: 'not-permitted' };
  if (current.phase !== 'preparing' || current.ballot !== ballot) {
    const hasMajority = current.phase === 'accepting' && current.ballot === ballot;
    return { code: 'late-promise', ballot, hasMajority };
  }
  current.promises[from] = accepted;
  const promises = Object.values(current.promises);
  const tally = {
    ballot,
    promises: promises.length,
    needed: getPhaseQuorumSize(1, acceptors.length, options),
  };
  if (tally.promises < tally.needed) return { code: 'too-few-promises', ...tally };
  explain(step, { code: 'majority-promised', ...tally });
  return startPhase2(step, ballot, highestProposal(promises));
}

/**
 * Sends Accept (phase 2a) with the first of these values that exists:
 * 1. the value of `reported`, the highest-numbered proposal that the promises report
 * 2. the value that its user submitted
 * 3. a value that it has seen accepted
 */
function startPhase2(step: PaxosStepContext, ballot: number, reported: Proposal | null): PaxosReason {
  const { proposer, learner } = step.state;
  const adopted = isRuleDisabled(step.state, 'adopt-accepted-value') ? null : reported;
  const value = adopted?.value ?? proposer.value ?? highestProposal(Object.values(learner.accepted))?.value;
  assert(value !== undefined, 'a proposer has a value when it starts a ballot');
  if (adopted === null) addTraceNote(step, 'value-free', { ballot, ...summarizeValue(value) });
  else addTraceNote(step, 'value-bound', { ballot, ...summarizeValue(value), earlier: adopted.ballot });
  proposer.ballot = { phase: 'accepting', ballot, value };
  sendToAcceptors(step);
  if (reported === null) return { code: 'value-free', value: previewValue(value) };
  const choice = { value: previewValue(value), earlier: reported.ballot };
  if (adopted !== null) return { code: 'value-adopted', ...choice };
  return { code: 'reports-unchecked', ...choice, reported: previewValue(reported.value) };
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
): PaxosReason {
  const { state } = step;
  const { proposer, acceptors, options } = state;
  const current = proposer.ballot;
  if (!acceptors.includes(from)) return { code: 'not-permitted' };
  if (!('ballot' in current) || current.ballot !== ballot) return { code: 'late-refusal', ballot };
  if (!mayAdoptPeerCounter(state, promised, ballot))
    return { code: 'counter-too-high', counter: promised, own: ballot };
  proposer.highestRejection = promised;
  proposer.preempted += 1;
  addTraceNote(step, 'pre-empted', { ballot, promised, from });
  if (options.backoffMs === 0) startBallot(step);
  else backOff(step);
  return { code: 'pre-empted', ballot, promised };
}

function backOff({ state, effects }: PaxosStepContext): void {
  const { proposer, options, random } = state;
  proposer.ballot = { phase: 'waiting' };
  const maxBackoffMs = options.backoffMs * 2 ** Math.min(proposer.preempted - 1, maxBackoffDoublings);
  effects.push({ type: 'setTimer', timer: ballotTimerName, afterMs: nextInt(random, 1, maxBackoffMs) });
}

export function onBallotTimeout(step: PaxosStepContext): void {
  const { ballot, highestRejection } = step.state.proposer;
  if (ballot.phase === 'waiting') {
    explain(step, { code: 'backoff-over', promised: highestRejection });
    startBallot(step);
  } else if (ballot.phase !== 'idle') sendToAcceptors(step);
}

/** Makes the proposer idle and cancels its retry timer. */
export function endBallot({ state, effects }: PaxosStepContext): void {
  state.proposer.ballot = { phase: 'idle' };
  state.proposer.preempted = 0;
  effects.push({ type: 'cancelTimer', timer: ballotTimerName });
}
