import {
  type ClientResponse,
  type ControlRefusalReason,
  respondWithRetryToAllPending,
  sendClientResponses,
} from '../client/index.js';
import type { AdminRequestId, LeaderRole } from './state.js';
import type { RaftStepContext } from './step.js';

/**
 * Asks the waiting clients and administrators to retry when the leader steps down. The response to a
 * leadership transfer is deferred until the new leader is known.
 */
export function rejectPendingRequests(step: RaftStepContext, leader: LeaderRole): void {
  step.state.pendingTransfer = leader.transfer;
  respondWithRetryToAllPending(step, leader, leader.change?.requesters);
}

/**
 * Responds to a leadership transfer request once the new leader is known. Without a definite `done`, two
 * administrators with different targets could retry for ever.
 */
export function respondToLeadershipTransfer(step: RaftStepContext): void {
  const { pendingTransfer, leader } = step.state;
  step.state.pendingTransfer = null;
  if (pendingTransfer !== null)
    respondToControlRequest(
      step,
      pendingTransfer.requesters,
      pendingTransfer.to === leader ? 'done' : 'retry',
    );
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
export function addControlRequester(requesters: AdminRequestId[], requester: AdminRequestId): boolean {
  if (requesters.some(({ client, request }) => client === requester.client && request === requester.request))
    return true;
  if (requesters.length >= maxRequesters) return false;
  requesters.push(requester);
  return true;
}

export type ControlRequestResult = 'done' | 'retry' | 'busy' | ControlRefusalReason;

export function respondToControlRequest(
  step: RaftStepContext,
  requesters: readonly AdminRequestId[],
  answer: ControlRequestResult,
): void {
  for (const { client, request } of requesters)
    sendClientResponses(step, client, [controlResponse(request, answer)]);
}

function controlResponse(request: number, answer: ControlRequestResult): ClientResponse {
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
