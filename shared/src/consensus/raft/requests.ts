import { answerAllRetry, type ClientResponse, type ControlRefusal, respond } from '../client/index.js';
import type { ControlAsker, LeaderRole } from './state.js';
import type { Step } from './step.js';

/**
 * Asks the waiting clients and administrators to retry when the leader steps down. The response to a
 * leadership transfer is deferred until the new leader is known.
 */
export function dismissAll(step: Step, leader: LeaderRole): void {
  step.state.handing = leader.transfer;
  answerAllRetry(step, leader, leader.change?.askers);
}

/**
 * Responds to a leadership transfer request once the new leader is known. Without a definite `done`, two
 * administrators with different targets could retry for ever.
 */
export function answerHanding(step: Step): void {
  const { handing, leader } = step.state;
  step.state.handing = null;
  if (handing !== null) answerControl(step, handing.askers, handing.to === leader ? 'done' : 'retry');
}

/** Maximum number of requests that may wait for the same change. Further requests get a `busy` response. */
const askersMax = 64;

/** Adds a requester to a change that is already in progress. Returns false if there are too many. */
export function addAsker(askers: ControlAsker[], asker: ControlAsker): boolean {
  if (askers.some(({ client, request }) => client === asker.client && request === asker.request)) return true;
  if (askers.length >= askersMax) return false;
  askers.push(asker);
  return true;
}

export type ControlAnswer = 'done' | 'retry' | 'busy' | ControlRefusal;

export function answerControl(step: Step, askers: readonly ControlAsker[], answer: ControlAnswer): void {
  for (const { client, request } of askers) respond(step, client, [controlResponse(request, answer)]);
}

function controlResponse(request: number, answer: ControlAnswer): ClientResponse {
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
