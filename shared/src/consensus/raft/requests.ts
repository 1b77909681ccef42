import { type ClientResponse, type ControlRefusal, respond, respondRetryToAll } from '../client/index.js';
import type { ControlRequester, LeaderRole } from './state.js';
import type { Step } from './step.js';

/**
 * Asks the waiting clients and administrators to retry when the leader steps down. The response to a
 * leadership transfer is deferred until the new leader is known.
 */
export function rejectPendingRequests(step: Step, leader: LeaderRole): void {
  step.state.pendingTransfer = leader.transfer;
  respondRetryToAll(step, leader, leader.change?.requesters);
}

/**
 * Responds to a leadership transfer request once the new leader is known. Without a definite `done`, two
 * administrators with different targets could retry for ever.
 */
export function respondToTransfer(step: Step): void {
  const { pendingTransfer, leader } = step.state;
  step.state.pendingTransfer = null;
  if (pendingTransfer !== null)
    respondToControl(step, pendingTransfer.requesters, pendingTransfer.to === leader ? 'done' : 'retry');
}

/** Maximum number of requests that may wait for the same change. Further requests get a `busy` response. */
const maxRequesters = 64;

/** Adds a requester to a change that is already in progress. Returns false if there are too many. */
export function addRequester(requesters: ControlRequester[], requester: ControlRequester): boolean {
  if (requesters.some(({ client, request }) => client === requester.client && request === requester.request))
    return true;
  if (requesters.length >= maxRequesters) return false;
  requesters.push(requester);
  return true;
}

export type ControlResult = 'done' | 'retry' | 'busy' | ControlRefusal;

export function respondToControl(
  step: Step,
  requesters: readonly ControlRequester[],
  answer: ControlResult,
): void {
  for (const { client, request } of requesters) respond(step, client, [controlResponse(request, answer)]);
}

function controlResponse(request: number, answer: ControlResult): ClientResponse {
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
