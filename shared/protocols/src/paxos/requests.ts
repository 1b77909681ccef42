import { type NodeId, pickRandom, type RequestId } from '../core/index.js';
import type { PaxosValue } from './messages.js';
import { proposeValue } from './proposer.js';
import { type PaxosStepContext, sendMessage } from './step.js';
import { encodeDecision } from './value.js';

const requestTimer = 'request';
export const valueForwardingTimerName = 'forward';

/** Maximum number of user requests that may wait for the decision. Further requests are refused as `busy`. */
const maxPendingRequests = 256;

/** Handles a user's proposal. The reply contains the chosen value, which may be a different one. */
export function onPropose(step: PaxosStepContext, request: RequestId, payload: Uint8Array): void {
  const { state, effects, now } = step;
  const { requests, options, learner, self } = state;
  if (learner.chosen !== null) {
    effects.push({ type: 'reply', request, result: encodeDecision(learner.chosen.value) });
  } else if (payload.length > options.valueBytesMax) {
    effects.push({ type: 'refuse', request, error: 'too-large' });
  } else if (requests.length >= maxPendingRequests) {
    effects.push({ type: 'refuse', request, error: 'busy' });
  } else {
    requests.push({ request, untilMs: now + options.requestTimeoutMs });
    if (requests.length === 1) scheduleRequestTimeout(step);
    proposeOrForward(step, { by: self, payload });
  }
}

/**
 * Proposes the value if this node is a proposer. Otherwise it forwards the value to a proposer repeatedly,
 * because that proposer may crash.
 */
function proposeOrForward(step: PaxosStepContext, value: PaxosValue): void {
  const { proposers, proposer, self } = step.state;
  if (proposers.includes(self)) return proposeValue(step, value);
  if (proposer.value !== null) return;
  proposer.value = value;
  forwardValue(step);
}

export function forwardValue(step: PaxosStepContext): void {
  const { state, effects } = step;
  const { proposer, proposers, peers, random, options } = state;
  if (proposer.value === null) return;
  const known: readonly NodeId[] = proposers.filter((node) => peers.includes(node));
  if (known.length > 0)
    sendMessage(step, pickRandom(random, known), { type: 'propose', value: proposer.value });
  effects.push({ type: 'setTimer', timer: valueForwardingTimerName, afterMs: options.retryMs });
}

export function replyToPendingRequests({ state, effects }: PaxosStepContext, value: PaxosValue): void {
  const result = encodeDecision(value);
  for (const { request } of state.requests.splice(0)) effects.push({ type: 'reply', request, result });
  effects.push({ type: 'cancelTimer', timer: requestTimer });
  effects.push({ type: 'cancelTimer', timer: valueForwardingTimerName });
}

/** Fails the requests whose deadline has passed. Their values may still be chosen later. */
export function onRequestTimeout(step: PaxosStepContext): void {
  const { effects, now } = step;
  const { requests } = step.state;
  for (let [oldest] = requests; oldest !== undefined && oldest.untilMs <= now; [oldest] = requests) {
    requests.shift();
    effects.push({ type: 'refuse', request: oldest.request, error: 'timeout' });
  }
  scheduleRequestTimeout(step);
}

function scheduleRequestTimeout({ state, effects, now }: PaxosStepContext): void {
  const [oldest] = state.requests;
  if (oldest === undefined) return;
  effects.push({ type: 'setTimer', timer: requestTimer, afterMs: Math.max(1, oldest.untilMs - now) });
}
