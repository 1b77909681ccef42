import {
  type AdminRefusalReason,
  type ClientResponse,
  respondWithRetryToAllPending,
  sendClientResponses,
} from '../common/client/index.js';
import type { AdminRequestId, LeaderRole, TransferResult } from './state.js';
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
 * Answers the requesters of a leadership transfer once the new leader is known. They are never asked to retry,
 * because a target that cannot win an election would then depose one leader after another.
 */
export function respondToLeadershipTransfer(step: RaftStepContext): void {
  const { pendingTransfer, leader } = step.state;
  step.state.pendingTransfer = null;
  if (pendingTransfer !== null)
    finishTransfer(
      step,
      pendingTransfer.requesters,
      pendingTransfer.to === leader ? 'done' : 'not-transferred',
    );
}

/** Sends the outcome of a leadership transfer to its requesters, and caches it in case a response is lost. */
export function finishTransfer(
  step: RaftStepContext,
  requesters: readonly AdminRequestId[],
  outcome: TransferResult['outcome'],
): void {
  const { state } = step;
  const results = requesters.map((requester) => ({ ...requester, outcome }));
  state.transferResults = [...state.transferResults, ...results].slice(-maxRequesters);
  respondToAdminRequest(step, requesters, outcome);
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
