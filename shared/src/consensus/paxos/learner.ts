import { type Delivery, majority, type NodeId, nextInt, note, pick } from '../../core/index.js';
import { sendAccepted } from './acceptor.js';
import type { Accepted, Chosen, Proposal, Value } from './messages.js';
import { endBallot, startBallot } from './proposer.js';
import { replyToAll } from './requests.js';
import { type Step, send, write } from './step.js';
import { summarizeValue, valueId } from './value.js';

export const chosenKey = 'chosen';
export const askTimer = 'ask';
/** Multiplies the polling interval of a learner that has not seen any acceptance. */
const idleAskFactor = 10;

/**
 * Records an acceptance, and learns the value once a majority of the acceptors has accepted it in the same
 * ballot.
 */
export function onAccepted(step: Step, from: NodeId, { ballot, value }: Accepted): void {
  const { learner, acceptors } = step.state;
  if (!acceptors.includes(from) || ballot <= (learner.accepted[from]?.ballot ?? 0)) return;
  const isFirst = !hasSeenAcceptance(step);
  learner.accepted[from] = { ballot, value };
  if (isFirst && learner.chosen === null) scheduleAsk(step);
  const holders = Object.entries(learner.accepted)
    .filter(([, other]) => other.ballot === ballot && valueId(other.value) === valueId(value))
    .map(([node]) => node);
  if (holders.length < majority(acceptors.length)) return;
  learn(step, { ballot, value }, { holders: holders.join(' ') });
}

/** Persists the chosen value, delivers it and replies to all pending requests. Later calls do nothing. */
function learn(
  step: Step,
  chosen: Proposal,
  how: { readonly holders: string } | { readonly from: NodeId },
): void {
  const { state, effects } = step;
  const { learner } = state;
  if (learner.chosen !== null) return;
  learner.chosen = chosen;
  const { ballot, value } = chosen;
  write(step, chosenKey, chosen);
  note(step, 'chosen', { ballot, ...summarizeValue(value), ...how });
  effects.push({ type: 'indicate', output: deliveryOf(value) });
  effects.push({ type: 'cancelTimer', timer: askTimer });
  state.proposer.value = null;
  endBallot(step);
  replyToAll(step, value);
}

/**
 * Converts the chosen value to a `Delivery`. A run has only one decision, so the proposer's id identifies it.
 */
export function deliveryOf({ by, payload }: Value): Delivery {
  return { type: 'delivery', origin: by, originIncarnation: 1, sequence: 1, payload };
}

/**
 * Asks a random voter for the chosen value. If an accepted value stays undecided, an idle proposer also
 * starts a ballot to finish it, because the original proposer may have crashed.
 */
export function onAskTimeout(step: Step): void {
  const { learner, proposer, proposers, self, voters, peers, random } = step.state;
  if (learner.chosen !== null) return;
  const isUnfinished = hasSeenAcceptance(step);
  const mayFinish = proposers.includes(self) && proposer.ballot.phase === 'idle';
  if (isUnfinished && learner.wasUndecided && mayFinish) startBallot(step);
  learner.wasUndecided = isUnfinished;
  const known = voters.filter((voter) => peers.includes(voter));
  if (known.length > 0) send(step, pick(random, known), { type: 'ask' });
  scheduleAsk(step);
}

export function scheduleAsk(step: Step): void {
  const { state, effects } = step;
  const askMs = state.options.askMs * (hasSeenAcceptance(step) ? 1 : idleAskFactor);
  effects.push({ type: 'setTimer', timer: askTimer, afterMs: nextInt(state.random, askMs, 2 * askMs) });
}

/** Returns whether this learner has received any Accepted message. */
function hasSeenAcceptance({ state }: Step): boolean {
  return Object.keys(state.learner.accepted).length > 0;
}

/**
 * Learns the chosen value from a voter. Messages from non-voters are ignored, because any tab can join as
 * one.
 */
export function onChosen(step: Step, from: NodeId, { ballot, value }: Chosen): void {
  if (step.state.voters.includes(from)) learn(step, { ballot, value }, { from });
}

/** Replies with the chosen value if it is known, and otherwise with this node's accepted proposal. */
export function onAsk(step: Step, from: NodeId): void {
  if (step.state.learner.chosen === null) sendAccepted(step, from);
  else sendChosen(step, from);
}

export function sendChosen(step: Step, to: NodeId): void {
  const { chosen } = step.state.learner;
  if (chosen !== null) send(step, to, { type: 'chosen', ...chosen });
}
