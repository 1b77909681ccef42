import type { NodeId } from '../../../core/index.js';
import { getPrimaryForView } from '../replica-group.js';
import type { ClientState, InFlightRequest, PbftClientStepContext } from './client-state.js';
import { refuse, removeCompletedRequests, scheduleRetry } from './queue.js';
import { retryReadThroughConsensus } from './replies.js';
import { attemptsBeforeReissue, createRequest, transmit } from './sending.js';
import { findAgreedResult, findHighestConfirmedView } from './votes.js';

/**
 * Fails operations that are past their deadline, and retransmits overdue requests to all replicas (section
 * 4.1).
 */
export function onRetryTimeout(step: PbftClientStepContext): void {
  const { state, now } = step;
  state.wakeAt = null;
  expireOperations(step);
  for (const sent of [...state.inFlight]) {
    if (sent.resendAt > now) continue;
    if (sent.request === null) retryReadThroughConsensus(step, sent);
    else transmit(step, shouldReissue(state, sent) ? reissue(state, sent) : sent, state.group.replicas);
  }
  for (const { deadlineAt } of state.waiting) scheduleRetry(step, deadlineAt);
  for (const { resendAt, operations } of state.inFlight) {
    scheduleRetry(step, resendAt);
    for (const each of operations) if (each !== null) scheduleRetry(step, each.deadlineAt);
  }
}

/**
 * Returns whether to resend a request under a new number. This is needed when, despite retries, f + 1
 * replicas have replied but a quorum has not.
 */
function shouldReissue({ group }: ClientState, it: InFlightRequest): boolean {
  if (it.attempts < it.reissueAfterAttempts) return false;
  return it.votes.every(
    (each, place) => it.operations[place] === null || findAgreedResult(group, each, false) !== null,
  );
}

/**
 * Resends a request's unanswered operations under a new request number. The replicated store deduplicates
 * them.
 *
 * Replicas that have executed the old request no longer run a view-change timer for it. A new request starts
 * that timer on all of them, so they change view together if it cannot be ordered.
 */
function reissue(state: ClientState, sent: InFlightRequest): InFlightRequest {
  const open = sent.operations.flatMap((asked, place) => (asked === null ? [] : [{ asked, place }]));
  state.inFlight.splice(state.inFlight.indexOf(sent), 1);
  const next = createRequest(
    state,
    open.map(({ asked }) => asked),
  );
  open.forEach(({ place }, at) => {
    const finalVotes = Object.entries(sent.votes[place] ?? {}).filter(
      ([, { tentativeIn }]) => tentativeIn === null,
    );
    next.votes[at] = Object.fromEntries(finalVotes);
  });
  next.attempts = sent.attempts;
  next.reissueAfterAttempts = sent.attempts + attemptsBeforeReissue;
  return next;
}

function expireOperations(step: PbftClientStepContext): void {
  const { state, now } = step;
  for (let at = state.waiting.length - 1; at >= 0; at--) {
    const asked = state.waiting[at];
    if (asked === undefined || asked.deadlineAt > now) continue;
    state.waiting.splice(at, 1);
    refuse(step, asked.request, 'timeout');
  }
  for (const sent of state.inFlight) {
    sent.operations.forEach((asked, place) => {
      if (asked === null || asked.deadlineAt > now) return;
      sent.operations[place] = null;
      refuse(step, asked.request, 'timeout');
    });
  }
  removeCompletedRequests(state);
}

/**
 * If the link to the primary goes down, retransmits requests to all replicas immediately, because they may
 * have been lost with the link.
 */
export function onPeerDown(step: PbftClientStepContext, peer: NodeId): void {
  const { state } = step;
  const at = state.connectedPeers.indexOf(peer);
  if (at >= 0) state.connectedPeers.splice(at, 1);
  if (getPrimaryForView(state.group, findHighestConfirmedView(state.group, state.views)) === peer)
    multicastNewRequests(step);
}

/** Sends the requests that have not been retransmitted yet to all replicas. */
export function multicastNewRequests(step: PbftClientStepContext): void {
  const { state } = step;
  for (const sent of state.inFlight) {
    if (sent.request !== null && sent.attempts === 1) transmit(step, sent, state.group.replicas);
  }
}
