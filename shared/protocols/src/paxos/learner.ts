import { addTraceNote, type DeliveredBroadcast, type NodeId, nextInt, pickRandom } from '../core/index.js';
import { sendAccepted } from './acceptor.js';
import type { Accepted, ChosenValueMessage, PaxosValue, Proposal } from './messages.js';
import { endBallot, startBallot } from './proposer.js';
import { replyToPendingRequests } from './requests.js';
import { getPhaseQuorumSize } from './roles.js';
import type { PaxosReason } from './rules.js';
import { explain, type PaxosStepContext, persistValue, sendMessage } from './step.js';
import { previewValue, summarizeValue } from './value.js';
import { computeValueId } from './value-id.js';

export const chosenValueStorageKey = 'chosen';
export const chosenValuePollTimerName = 'ask';
/**
 * Multiplies the interval at which a learner polls for the chosen value. It applies until the learner sees an
 * accepted proposal, because before that there is probably nothing to learn.
 */
const idleAskFactor = 10;

/**
 * Records an acceptance, and learns the value once a quorum of the acceptors has accepted it in the same
 * ballot.
 */
export function onAccepted(step: PaxosStepContext, from: NodeId, { ballot, value }: Accepted): PaxosReason {
  const { learner, acceptors, options } = step.state;
  if (!acceptors.includes(from)) return { code: 'not-permitted' };
  const known = learner.accepted[from]?.ballot ?? 0;
  if (ballot <= known) return { code: 'old-acceptance', ballot, known };
  const isFirst = !hasSeenAcceptance(step);
  learner.accepted[from] = { ballot, value };
  if (learner.chosen !== null) return { code: 'already-learned' };
  if (isFirst) scheduleChosenValuePoll(step);
  const holders = Object.entries(learner.accepted)
    .filter(([, other]) => other.ballot === ballot && computeValueId(other.value) === computeValueId(value))
    .map(([node]) => node);
  const needed = getPhaseQuorumSize(2, acceptors.length, options);
  const tally = { ballot, value: previewValue(value), votes: holders.length, needed };
  if (holders.length < needed) return { code: 'too-few-votes', ...tally };
  learn(step, { ballot, value }, { holders: holders.join(' ') });
  return { code: 'chosen', ...tally };
}

/** Persists the chosen value, delivers it and replies to all pending requests. */
function learn(
  step: PaxosStepContext,
  chosen: Proposal,
  how: { readonly holders: string } | { readonly from: NodeId },
): void {
  const { state, effects } = step;
  state.learner.chosen = chosen;
  const { ballot, value } = chosen;
  persistValue(step, chosenValueStorageKey, chosen);
  addTraceNote(step, 'chosen', { ballot, ...summarizeValue(value), ...how });
  effects.push({ type: 'indicate', output: toApplicationDelivery(value) });
  effects.push({ type: 'cancelTimer', timer: chosenValuePollTimerName });
  state.proposer.value = null;
  endBallot(step);
  replyToPendingRequests(step, value);
}

/** Converts the chosen value to the record that is delivered to the application (a `DeliveredBroadcast`). */
export function toApplicationDelivery({ by, payload }: PaxosValue): DeliveredBroadcast {
  return { type: 'delivery', origin: by, originIncarnation: 1, sequence: 1, payload };
}

/**
 * Polls a random voter for the chosen value. An idle proposer that has seen a value accepted but not chosen
 * also starts a new ballot, because the original proposer may have crashed.
 */
export function onChosenValuePollTimeout(step: PaxosStepContext): void {
  const { learner, proposer, proposers, self, voters, peers, random } = step.state;
  if (learner.chosen !== null) return;
  const isUnfinished = hasSeenAcceptance(step);
  const mayFinish = proposers.includes(self) && proposer.ballot.phase === 'idle';
  if (isUnfinished && learner.wasUndecided && mayFinish) {
    explain(step, { code: 'still-undecided' });
    startBallot(step);
  }
  learner.wasUndecided = isUnfinished;
  const known = voters.filter((voter) => peers.includes(voter));
  if (known.length > 0) sendMessage(step, pickRandom(random, known), { type: 'ask' });
  scheduleChosenValuePoll(step);
}

export function scheduleChosenValuePoll(step: PaxosStepContext): void {
  const { state, effects } = step;
  const askMs = state.options.askMs * (hasSeenAcceptance(step) ? 1 : idleAskFactor);
  effects.push({
    type: 'setTimer',
    timer: chosenValuePollTimerName,
    afterMs: nextInt(state.random, askMs, 2 * askMs),
  });
}

/** Returns whether this learner has received any Accepted message. */
function hasSeenAcceptance({ state }: PaxosStepContext): boolean {
  return Object.keys(state.learner.accepted).length > 0;
}

/**
 * Learns the chosen value from a voter's announcement. Announcements from non-voters are ignored, because
 * anyone can join as a non-voter.
 */
export function onChosen(
  step: PaxosStepContext,
  from: NodeId,
  { ballot, value }: ChosenValueMessage,
): PaxosReason {
  const { voters, learner } = step.state;
  if (!voters.includes(from)) return { code: 'not-permitted' };
  if (learner.chosen !== null) return { code: 'already-learned' };
  learn(step, { ballot, value }, { from });
  return { code: 'chosen-received', value: previewValue(value) };
}

/** Replies with the chosen value if it is known, and otherwise with this node's accepted proposal. */
export function onChosenValueRequest(step: PaxosStepContext, from: NodeId): PaxosReason {
  const { learner, acceptor } = step.state;
  if (learner.chosen === null) {
    sendAccepted(step, from);
    return { code: 'nothing-learned', accepted: acceptor.accepted?.ballot ?? null };
  }
  sendChosenValue(step, from);
  return { code: 'chosen-sent', value: previewValue(learner.chosen.value) };
}

export function sendChosenValue(step: PaxosStepContext, to: NodeId): void {
  const { chosen } = step.state.learner;
  if (chosen !== null) sendMessage(step, to, { type: 'chosen', ...chosen });
}
