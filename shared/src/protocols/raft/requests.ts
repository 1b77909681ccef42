import {
  type AdminRefusalReason,
  type ClientResponse,
  respondWithRetryToAllPending,
  sendClientResponses,
} from '../common/client/index.js';
import type { AdminRequestId, LeaderRole } from './state.js';
import type { RaftStepContext } from './step.js';

/**
 * Asks all waiting clients to retry, because the leader is stepping down. Clients that requested a leadership
 * transfer are answered later, once the new leader is known.
 */
export function rejectPendingRequests(step: RaftStepContext, leader: LeaderRole): void {
  step.state.pendingTransfer = leader.transfer;
  respondWithRetryToAllPending(step, leader, leader.change?.requesters);
}

/**
 * Answers the requesters of a leadership transfer once the new leader is known. Success is reported
 * explicitly, because two clients that kept retrying with different targets would move the leadership back
 * and forth for ever.
 */
export function respondToLeadershipTransfer(step: RaftStepContext): void {
  const { pendingTransfer, leader } = step.state;
  step.state.pendingTransfer = null;
  if (pendingTransfer !== null)
    respondToAdminRequest(step, pendingTransfer.requesters, pendingTransfer.to === leader ? 'done' : 'retry');
}

/**
 * Maximum number of requests that may wait for the same membership change or leadership transfer. Further
 * requests get a `busy` response.
 */
const maxRequesters = 64;

/**
 * Adds a client to those waiting for a membership change or leadership transfer that is already in progress.
 * Returns false if too many are waiting.
 */
export function addAdminRequester(requesters: AdminRequestId[], requester: AdminRequestId): boolean {
  if (requesters.some(({ client, request }) => client === requester.client && request === requester.request))
    return true;
  if (requesters.length >= maxRequesters) return false;
  requesters.push(requester);
  return true;
}

export type AdminRequestOutcome = 'done' | 'retry' | 'busy' | AdminRefusalReason;

export function respondToAdminRequest(
  step: RaftStepContext,
  requesters: readonly AdminRequestId[],
  answer: AdminRequestOutcome,
): void {
  for (const { client, request } of requesters)
    sendClientResponses(step, client, [controlResponse(request, answer)]);
}

function controlResponse(request: number, answer: AdminRequestOutcome): ClientResponse {
  switch (answer) {
    case 'done':
      return { request, status: 'ok', result: new Uint8Array() };
    case 'retry':
    case 'busy':
      return { request, status: answer };
    default:
      return { request, status: 'refused', reason: answer };
  }
}
