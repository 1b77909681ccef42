import {
  encodeEnvelope,
  encodeOpenSession,
  isEncodedWatchCommand,
  isMessagePackArray,
  isResultDiscarded,
  sessionRenewalOperation,
  tryDecodeAnswer,
} from '../../../store/index.js';
import type { ClientState, ClientStepContext, PendingClientRequest } from './client-state.js';
import {
  enqueueRequest,
  failRequest,
  failUserCommands,
  reissueRead,
  removeRequest,
  replyToUser,
  scheduleRetryTimerNoLaterThan,
} from './requests.js';
import {
  applySessionInfoFromResponse,
  dropSessionResources,
  handleSessionRenewalResponse,
  maxSessionRenewalsInFlight,
  scheduleSessionRenewal,
  updateSessionRenewalForCommand,
} from './session-resources.js';

/*
 * Opens, renews and expires a client's session with the store, and handles its responses (Raft dissertation,
 * section 6.3).
 */

/**
 * Queues the command that opens a session. Writes wait until it completes. The command carries a nonce that
 * changes on every restart, even if the disk was lost.
 */
export function openSession(step: ClientStepContext): void {
  const { state } = step;
  state.opening = true;
  enqueueRequest(
    step,
    null,
    'openSession',
    encodeOpenSession(state.self, `${state.seed}/${state.nextRequest}`),
  );
}

/** Opens a session ahead of the first command if the `eagerSessions` option is on and there is none yet. */
export function openSessionIfEager(step: ClientStepContext): void {
  const { options, session, opening } = step.state;
  if (options.eagerSessions === true && session === null && !opening) openSession(step);
}

/**
 * Returns the bytes to send for a request, wrapped in a session envelope if the store needs to know the
 * session.
 */
export function encodeRequestBody(
  state: ClientState,
  { mode, sequence, operation }: PendingClientRequest,
): Uint8Array {
  const { self: client, session, ownership } = state;
  const { lastEventSeen } = ownership;
  if (session === null) return operation;
  if (mode === 'read' && ownership.sessionMs > 0)
    return encodeEnvelope({ client, session, sequence: 1, firstUnanswered: 1, lastEventSeen, operation });
  if (sequence === 0) return operation;
  const first = getFirstUnansweredSequence(state);
  return encodeEnvelope({ client, session, sequence, firstUnanswered: first, lastEventSeen, operation });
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
  if (request.mode === 'read') return onReadResult(step, request, result);
  removeRequest(step.state, request);
  if (request.mode === 'openSession') onSessionOpened(step, result);
  else if (request.mode === 'write') onWriteResult(step, request, result);
  else replyToUser(step, request, result);
}

/** Records the newly opened session so that writes can be sent, or tries again if opening failed. */
function onSessionOpened(step: ClientStepContext, result: Uint8Array): void {
  const { state } = step;
  const answer = tryDecodeAnswer(result);
  state.opening = false;
  if (answer?.kind !== 'opened') return openSession(step);
  state.session = answer.session;
  state.nextSequence = 1;
}

/** Handles the response to a write in the session. */
function onWriteResult(step: ClientStepContext, request: PendingClientRequest, result: Uint8Array): void {
  const answer = tryDecodeAnswer(result);
  if (answer?.kind === 'result') {
    const { fifo } = step.state;
    if (fifo !== null && request.sequence > fifo.abandonedSequence) fifo.abandonedSequence = 0;
    // Any renewal sent so far may have overtaken the user's command, and so not have seen what it created.
    const ownedSince = request.request === null ? request.sequence : step.state.nextSequence;
    applySessionInfoFromResponse(step, answer.update, ownedSince);
    if (request.request === null)
      handleSessionRenewalResponse(step, answer.update, isWatching(step.state), request.sequence);
    return replyToUser(step, request, answer.result);
  }
  // A renewal is always valid, so a rejected one means that the session is unusable. So does a discarded
  // result for a pending command: a faulty server has used up the session's sequence numbers.
  const isExpired =
    answer?.kind === 'session-expired' || request.request === null || isResultDiscarded(answer);
  failUserCommands(step, request, isExpired ? 'session-expired' : 'bad-command');
  if (isExpired) expireSession(step);
}

function isWatching({ requests }: ClientState): boolean {
  return requests.some(({ operation }) => isEncodedWatchCommand(operation));
}

/**
 * Handles the response to a read. A client must see a watch event before the change that caused it. The read
 * is therefore repeated if the session may have watches and the response omits their events.
 */
function onReadResult(step: ClientStepContext, request: PendingClientRequest, result: Uint8Array): void {
  const { session, ownership } = step.state;
  const answer = isMessagePackArray(result) ? tryDecodeAnswer(result) : null;
  if (answer?.kind === 'session-expired') return expireSession(step);
  const lacksEnvelope = answer?.kind !== 'result';
  if (lacksEnvelope && session !== null && ownership.sessionMs > 0) return reissueRead(step.state, request);
  removeRequest(step.state, request);
  if (lacksEnvelope) return replyToUser(step, request, result);
  applySessionInfoFromResponse(step, answer.update, 0);
  if (request.request === null && ownership.hasPendingEvents) pollForEvents(step);
  replyToUser(step, request, answer.result);
}

/** Polls for watch events after a server's notification, with at most one poll in flight. */
export function onWatchEventsAvailable(step: ClientStepContext): void {
  const { ownership, requests } = step.state;
  if (ownership.sessionMs === 0) return;
  const isAsking = requests.some(({ request, mode }) => request === null && mode === 'read');
  if (isAsking) ownership.hasPendingEvents = true;
  else pollForEvents(step);
}

function pollForEvents(step: ClientStepContext): void {
  step.state.ownership.hasPendingEvents = false;
  enqueueRequest(step, null, 'read', sessionRenewalOperation);
}

/** Sends a renewal if the session has watches or ephemeral entries and one is due. */
export function renewSessionIfDue(step: ClientStepContext): void {
  const { ownership, requests, session } = step.state;
  if (ownership.sessionMs === 0 || session === null) return;
  if (ownership.renewAt <= step.now) {
    const inFlight = requests.filter(({ request, mode }) => request === null && mode === 'write');
    if (inFlight.length < maxSessionRenewalsInFlight)
      enqueueRequest(step, null, 'write', sessionRenewalOperation);
    scheduleSessionRenewal(ownership, step.now);
  }
  scheduleRetryTimerNoLaterThan(step, ownership.renewAt);
}

/**
 * Handles an expired session. Commands that were already sent fail, because they may or may not have been
 * executed. Unsent ones move to a new session.
 */
function expireSession(step: ClientStepContext): void {
  const { state } = step;
  state.session = null;
  const hasLost = dropSessionResources(step);
  for (const request of state.requests.filter(({ sequence }) => sequence > 0).reverse())
    failRequest(step, request, 'session-expired');
  if (state.fifo !== null) state.fifo.abandonedSequence = 0;
  for (const { operation } of state.requests) updateSessionRenewalForCommand(step, operation);
  if (hasLost)
    for (const read of state.requests.filter(({ mode }) => mode === 'read')) reissueRead(state, read);
  if (!state.opening && state.requests.some(({ mode }) => mode === 'write')) openSession(step);
}
