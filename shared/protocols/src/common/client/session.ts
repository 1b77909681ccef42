import { chooseSessionId, encodeEnvelope, isResultDiscarded, tryDecodeAnswer } from '../../commands/index.js';
import type { ClientState, ClientStepContext, PendingClientRequest } from './client-state.js';
import { failRequest, failUserCommands, removeRequest, replyToUser } from './requests.js';

/* The client's side of a session with the store (Raft dissertation, section 6.3). */

/** Returns the bytes to send for a request. A write is wrapped in an envelope that names its session. */
export function encodeRequestBody(
  state: ClientState,
  { sequence, operation }: PendingClientRequest,
): Uint8Array {
  if (sequence === 0) return operation;
  const { self: client, session } = state;
  const firstUnanswered = getFirstUnansweredSequence(state);
  return encodeEnvelope({ client, session, sequence, firstUnanswered, operation });
}

/**
 * Returns the lowest sequence number among the client's unanswered commands. The store may discard its cached
 * results for all earlier commands.
 */
export function getFirstUnansweredSequence(state: ClientState): number {
  const first = state.requests.find(({ sequence }) => sequence > 0);
  return first?.sequence ?? state.nextSequence;
}

/** Handles the result of a request of any kind. */
export function completeRequest(
  step: ClientStepContext,
  request: PendingClientRequest,
  result: Uint8Array,
): void {
  removeRequest(step.state, request);
  if (request.mode === 'write') onWriteResult(step, request, result);
  else replyToUser(step, request, result);
}

function onWriteResult(step: ClientStepContext, request: PendingClientRequest, result: Uint8Array): void {
  const { fifo, incarnation, seed, nextRequest } = step.state;
  const answer = tryDecodeAnswer(result);
  if (answer?.kind === 'result') {
    if (fifo !== null && request.sequence > fifo.abandonedSequence) fifo.abandonedSequence = 0;
    return replyToUser(step, request, answer.result);
  }
  // A discarded result for a pending command means that a faulty server has used up the session's sequence numbers.
  const isExpired = answer?.kind === 'session-expired' || isResultDiscarded(answer);
  failUserCommands(step, request, isExpired ? 'session-expired' : 'bad-command');
  if (answer?.kind === 'session-expired') replaceSession(step, answer.nextSession);
  else if (isExpired) replaceSession(step, chooseSessionId(incarnation, seed + nextRequest));
}

/**
 * Continues in another session. Commands that were already sent fail, because they may or may not have been executed.
 * Unsent ones move to the new session.
 */
function replaceSession(step: ClientStepContext, session: number): void {
  const { state } = step;
  for (const request of state.requests.filter(({ sequence }) => sequence > 0))
    failRequest(step, request, 'session-expired');
  if (state.fifo !== null) state.fifo.abandonedSequence = 0;
  state.session = session;
  state.nextSequence = 1;
}
