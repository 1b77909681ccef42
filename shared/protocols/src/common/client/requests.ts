import { decodeBatchResults } from '../../commands/index.js';
import type { AdminAction, RequestError, RequestId } from '../../core/index.js';
import type { ClientState, ClientStepContext, PendingClientRequest } from './client-state.js';

/* Manages a client's queue of unanswered requests. */

const retryTimer = 'retry';

/**
 * Queues a request, which is sent once the current event has been handled. `request` is the user's id for it,
 * or null for the client's own no-op.
 */
export function enqueueRequest(
  step: ClientStepContext,
  request: RequestId | null,
  mode: PendingClientRequest['mode'],
  operation: Uint8Array,
  action: AdminAction | null = null,
): PendingClientRequest {
  const { state, now } = step;
  const deadlineAt = now + state.options.requestTimeoutMs;
  const id = state.nextRequest++;
  const added: PendingClientRequest = {
    id,
    request,
    mode,
    operation,
    mayBatch: false,
    batchedRequests: null,
    action,
    sequence: 0,
    deadlineAt,
    resendAt: now,
    attempts: 0,
    timeouts: 0,
    messageId: 0,
    held: null,
  };
  state.requests.push(added);
  scheduleRetryTimerNoLaterThan(step, deadlineAt);
  return added;
}

/** Reports a failed request to the user. */
export function reportRequestError(step: ClientStepContext, request: RequestId, error: RequestError): void {
  step.effects.push({ type: 'refuse', request, error });
}

/** Returns a request's result to the user, if a user submitted it. */
export function replyToUser(
  step: ClientStepContext,
  { request, batchedRequests, operation }: PendingClientRequest,
  result: Uint8Array,
): void {
  if (request === null) return;
  const results = batchedRequests === null ? [result] : decodeBatchResults(operation, result);
  for (const [at, id] of (batchedRequests ?? [request]).entries()) {
    const own = results[at];
    if (own) step.effects.push({ type: 'reply', request: id, result: own });
    else reportRequestError(step, id, 'bad-command');
  }
}

/** Reports `error` for each user command in a request. */
export function failUserCommands(
  step: ClientStepContext,
  { request, batchedRequests }: PendingClientRequest,
  error: RequestError,
): void {
  if (request !== null) for (const id of batchedRequests ?? [request]) reportRequestError(step, id, error);
}

/** Requeues a read under a new id, so that responses to earlier attempts are ignored. */
export function reissueRead(state: ClientState, request: PendingClientRequest): void {
  removeRequest(state, request);
  state.requests.push({ ...request, id: state.nextRequest++, resendAt: 0, held: null });
}

/** Makes the requests due for resending immediately, after the target server has changed. */
export function scheduleImmediateResend(
  { state, now }: ClientStepContext,
  requests: readonly PendingClientRequest[],
): void {
  for (const request of requests) {
    if (request.messageId !== 0) removeFromInFlightMessage(state, request);
    request.resendAt = now;
  }
}

/**
 * Marks a request as no longer in flight. Once that is true of every request that was sent in the same
 * message, the client may send another message.
 */
export function removeFromInFlightMessage(state: ClientState, request: PendingClientRequest): void {
  const at = state.messagesInFlight.findIndex(({ messageId }) => messageId === request.messageId);
  const left = state.messagesInFlight[at];
  request.messageId = 0;
  if (left === undefined) return;
  left.open -= 1;
  if (left.open === 0) state.messagesInFlight.splice(at, 1);
}

/** Removes a request from the queue and from its message. */
export function removeRequest(state: ClientState, request: PendingClientRequest): void {
  state.requests.splice(state.requests.indexOf(request), 1);
  removeFromInFlightMessage(state, request);
}

/** Removes a request and reports `error` to the user who submitted it. */
export function failRequest(
  step: ClientStepContext,
  request: PendingClientRequest,
  error: RequestError,
): void {
  const { fifo } = step.state;
  if (fifo !== null && request.request !== null)
    fifo.abandonedSequence = Math.max(fifo.abandonedSequence, request.sequence);
  removeRequest(step.state, request);
  failUserCommands(step, request, error);
}

/** Ensures that the retry timer fires no later than the time `at`. All requests share this one timer. */
export function scheduleRetryTimerNoLaterThan(step: ClientStepContext, at: number): void {
  const { state, now } = step;
  if (state.wakeAt !== null && state.wakeAt <= at) return;
  state.wakeAt = at;
  step.effects.push({ type: 'setTimer', timer: retryTimer, afterMs: at - now });
}
