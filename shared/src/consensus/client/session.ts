import {
  encodeEnvelope,
  encodeOpenSession,
  isEncodedList,
  isResultDiscarded,
  isWatch,
  sessionRenewal,
  tryDecodeAnswer,
} from '../../store/index.js';
import type { ClientState, PendingRequest, ClientStep as Step } from './client-state.js';
import {
  enqueue,
  ensureWakeBy,
  failRequest,
  isRead,
  refuse,
  reissueRead,
  removeRequest,
  reply,
} from './requests.js';
import {
  applySessionUpdate,
  completeRenewal,
  dropSessionResources,
  maxRenewalsInFlight,
  recordProposal,
  scheduleRenewal,
} from './session-resources.js';

/*
 * Opens, renews and expires a client's session with the store, and handles its responses (Raft dissertation,
 * section 6.3).
 */

/**
 * Queues the command that opens a session, which writes wait for. Its nonce is unique to this incarnation,
 * even if the disk was lost.
 */
export function openSession(step: Step): void {
  const { state } = step;
  state.opening = true;
  enqueue(step, null, 'openSession', encodeOpenSession(state.self, `${state.seed}/${state.nextRequest}`));
}

/**
 * Returns the bytes to send for a request, wrapped in a session envelope if the store needs to know the
 * session.
 */
export function encodeRequestBody(
  state: ClientState,
  { mode, sequence, operation }: PendingRequest,
): Uint8Array {
  const { self: client, session, ownership } = state;
  const { lastEventSeen } = ownership;
  if (session === null) return operation;
  if (isRead(mode) && ownership.sessionMs > 0)
    return encodeEnvelope({ client, session, sequence: 1, firstUnanswered: 1, lastEventSeen, operation });
  if (sequence === 0) return operation;
  const first = firstUnanswered(state);
  return encodeEnvelope({ client, session, sequence, firstUnanswered: first, lastEventSeen, operation });
}

/** Returns the lowest sequence number that is still unanswered, whether in flight or waiting for a retry. The store may drop earlier answers. */
export function firstUnanswered(state: ClientState): number {
  const first = state.requests.find(({ sequence }) => sequence > 0);
  return first?.sequence ?? state.nextSequence;
}

/** Records the newly opened session so that writes can be sent, or tries again if opening failed. */
export function onSessionOpened(step: Step, result: Uint8Array): void {
  const { state } = step;
  const answer = tryDecodeAnswer(result);
  state.opening = false;
  if (answer?.kind !== 'opened') return openSession(step);
  state.session = answer.session;
  state.nextSequence = 1;
}

/** Handles the response to a write in the session. */
export function onResult(step: Step, request: PendingRequest, result: Uint8Array): void {
  const answer = tryDecodeAnswer(result);
  if (answer?.kind === 'result') {
    applySessionUpdate(step, answer.update, request.sequence);
    if (request.request === null)
      completeRenewal(step, answer.update, isWatching(step.state), request.sequence);
    return reply(step, request, answer.result);
  }
  // A renewal is always valid, so a rejected one means that the session is unusable. So does a discarded
  // result for a pending command: a faulty server has used up the session's sequence numbers.
  const isExpired =
    answer?.kind === 'session-expired' || request.request === null || isResultDiscarded(answer);
  if (request.request !== null) refuse(step, request.request, isExpired ? 'session-expired' : 'bad-command');
  if (isExpired) expireSession(step);
}

function isWatching({ requests }: ClientState): boolean {
  return requests.some(({ operation }) => isWatch(operation));
}

/**
 * Handles the response to a read. If the session has resources but the response carries no events, the read
 * is reissued, because it might reveal a change before the watch for it fires.
 */
export function onRead(step: Step, request: PendingRequest, result: Uint8Array): void {
  const { session, ownership } = step.state;
  const answer = isEncodedList(result) ? tryDecodeAnswer(result) : null;
  if (answer?.kind === 'session-expired') return expireSession(step);
  const lacksEnvelope = answer?.kind !== 'result';
  if (lacksEnvelope && session !== null && ownership.sessionMs > 0) return reissueRead(step.state, request);
  removeRequest(step.state, request);
  if (lacksEnvelope) return reply(step, request, result);
  applySessionUpdate(step, answer.update, 0);
  if (request.request === null && ownership.hasPendingEvents) pollForEvents(step);
  reply(step, request, answer.result);
}

/** Polls for watch events after a server's notification, with at most one poll in flight. */
export function onEventsAvailable(step: Step): void {
  const { ownership, requests } = step.state;
  if (ownership.sessionMs === 0) return;
  const isAsking = requests.some(({ request, mode }) => request === null && mode === 'read');
  if (isAsking) ownership.hasPendingEvents = true;
  else pollForEvents(step);
}

function pollForEvents(step: Step): void {
  step.state.ownership.hasPendingEvents = false;
  enqueue(step, null, 'read', sessionRenewal);
}

/** Sends a renewal if the session has watches or ephemeral entries and one is due. */
export function renewIfDue(step: Step): void {
  const { ownership, requests, session } = step.state;
  if (ownership.sessionMs === 0 || session === null) return;
  if (ownership.renewAt <= step.now) {
    const inFlight = requests.filter(({ request, mode }) => request === null && mode === 'write');
    if (inFlight.length < maxRenewalsInFlight) enqueue(step, null, 'write', sessionRenewal);
    scheduleRenewal(ownership, step.now);
  }
  ensureWakeBy(step, ownership.renewAt);
}

/**
 * Handles an expired session. Commands that were already sent fail, because they may or may not have been
 * executed. Unsent ones move to a new session.
 */
function expireSession(step: Step): void {
  const { state } = step;
  state.session = null;
  const hasLost = dropSessionResources(step);
  for (const request of state.requests.filter(({ sequence }) => sequence > 0).reverse())
    failRequest(step, request, 'session-expired');
  for (const { operation } of state.requests) recordProposal(step, operation);
  if (hasLost) for (const read of state.requests.filter(({ mode }) => isRead(mode))) reissueRead(state, read);
  if (!state.opening && state.requests.some(({ mode }) => mode === 'write')) openSession(step);
}
