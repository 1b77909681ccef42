import { admitJump, assert, majority, type NodeId, nextInt, note } from '../../core/index.js';
import { ballotAbove } from '../log/index.js';
import type { PaxosMessage, Promised, Proposal, Refused, Value } from './messages.js';
import { type Step, send, write } from './step.js';
import { valueTold } from './value.js';

export const proposerKey = 'proposer';
export const ballotTimer = 'ballot';

/** Maximum number of times that the backoff doubles after repeated pre-emption. */
export const doublingsMax = 4;

/** Starts proposing `value`, unless this node is already proposing one. */
export function proposeValue(step: Step, value: Value): void {
  const { proposer } = step.state;
  proposer.value ??= value;
  if (proposer.ballot.phase === 'idle') prepare(step);
}

/**
 * Starts phase 1a with a ballot that this node has never used. The ballot is persisted, so that it is not
 * reused after a restart.
 */
export function prepare(step: Step): void {
  const { proposer, acceptor, self, voters } = step.state;
  const ballot = ballotAbove(Math.max(proposer.begun, proposer.highest, acceptor.promised), self, voters);
  if (ballot === null) {
    // Only a Byzantine node can exhaust the ballot numbers.
    note(step, 'no-ballot-left', { highest: proposer.highest });
    return endBallot(step);
  }
  proposer.begun = ballot;
  proposer.ballot = { phase: 'preparing', ballot, promises: {} };
  step.state.proposerWrite = write(step, proposerKey, ballot);
  note(step, 'ballot-begun', { ballot });
  askAcceptors(step);
}

/** Sends the current phase's request to all acceptors that have not responded, and sets the retry timer. */
function askAcceptors(step: Step): void {
  const { state, effects } = step;
  for (const acceptor of state.acceptors) askAcceptor(step, acceptor);
  effects.push({ type: 'setTimer', timer: ballotTimer, afterMs: state.options.retryMs });
}

/** Sends the current phase's request to one acceptor, unless it has already responded. */
export function askAcceptor(step: Step, acceptor: NodeId): void {
  const message = requestTo(step, acceptor);
  if (message !== null) send(step, acceptor, message, step.state.proposerWrite);
}

function requestTo({ state }: Step, acceptor: NodeId): PaxosMessage | null {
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
 * Records a promise and starts phase 2a once a majority has promised. It proposes the value of the
 * highest-numbered proposal that they report. If they report none, it proposes its user's value, or else the
 * undecided value that it has seen accepted.
 */
export function onPromise(step: Step, from: NodeId, { ballot, accepted }: Promised): void {
  const { proposer, learner, acceptors } = step.state;
  const current = proposer.ballot;
  if (current.phase !== 'preparing' || current.ballot !== ballot || !acceptors.includes(from)) return;
  current.promises[from] = accepted;
  const promises = Object.values(current.promises);
  if (promises.length < majority(acceptors.length)) return;
  const highest = highestOf(promises);
  const value = highest?.value ?? proposer.value ?? highestOf(Object.values(learner.accepted))?.value;
  assert(value !== undefined, 'a proposer has a value when it starts a ballot');
  if (highest === null) note(step, 'value-free', { ballot, ...valueTold(value) });
  else note(step, 'value-bound', { ballot, ...valueTold(value), earlier: highest.ballot });
  proposer.ballot = { phase: 'accepting', ballot, value };
  askAcceptors(step);
}

function highestOf(promises: readonly (Proposal | null)[]): Proposal | null {
  let highest: Proposal | null = null;
  for (const accepted of promises) {
    if (accepted !== null && accepted.ballot > (highest?.ballot ?? 0)) highest = accepted;
  }
  return highest;
}

/** Abandons a ballot that an acceptor has rejected, and schedules a higher one after a random backoff. */
export function onRefused(step: Step, from: NodeId, { ballot, promised }: Refused): void {
  const { state, effects } = step;
  const { proposer, acceptors, options, random } = state;
  const current = proposer.ballot;
  if (!('ballot' in current) || current.ballot !== ballot || !acceptors.includes(from)) return;
  if (!admitJump(state, promised, ballot)) return;
  proposer.highest = promised;
  proposer.preempted += 1;
  note(step, 'pre-empted', { ballot, promised, from });
  if (options.backoffMs === 0) return prepare(step);
  proposer.ballot = { phase: 'waiting' };
  const mostMs = options.backoffMs * 2 ** Math.min(proposer.preempted - 1, doublingsMax);
  effects.push({ type: 'setTimer', timer: ballotTimer, afterMs: nextInt(random, 1, mostMs) });
}

export function onBallotTimeout(step: Step): void {
  const { phase } = step.state.proposer.ballot;
  if (phase === 'waiting') prepare(step);
  else if (phase !== 'idle') askAcceptors(step);
}

/** Makes the proposer idle and cancels its retry timer. */
export function endBallot({ state, effects }: Step): void {
  state.proposer.ballot = { phase: 'idle' };
  state.proposer.preempted = 0;
  effects.push({ type: 'cancelTimer', timer: ballotTimer });
}
