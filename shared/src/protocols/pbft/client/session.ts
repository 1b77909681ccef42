import {
  encodeOpenSession,
  isEncodedWatchCommand,
  sessionRenewalOperation,
  tryDecodeAnswer,
} from '../../../store/index.js';
import {
  applySessionInfoFromResponse,
  dropSessionResources,
  handleSessionRenewalResponse,
  maxSessionRenewalsInFlight,
  scheduleSessionRenewal,
  updateSessionRenewalForCommand,
} from '../../common/client/index.js';
import type { ClientState, PbftClientStepContext, PendingOperation } from './client-state.js';
import {
  enqueue,
  isRenewal,
  pendingOperations,
  refuse,
  removeCompletedRequests,
  reply,
  scheduleRetry,
} from './queue.js';

/**
 * Renews the client's session when a renewal is due. Only a session with ephemeral keys or watches (as in
 * ZooKeeper) is renewed.
 */
export function renewIfDue(step: PbftClientStepContext): void {
  const { ownership, session, options } = step.state;
  if (ownership.sessionMs === 0 || session === null) return;
  // Rate-limit early renewals, so that a Byzantine replica cannot cause endless writes by repeatedly
  // announcing watch events.
  const nudgedAt = ownership.hasPendingEvents
    ? ownership.polledAt + options.retryMinMs
    : Number.POSITIVE_INFINITY;
  const dueAt = Math.min(ownership.renewAt, nudgedAt);
  if (dueAt > step.now) return scheduleRetry(step, dueAt);
  const pendingRenewals = pendingOperations(step.state).filter(isRenewal).length;
  if (pendingRenewals >= (ownership.renewAt <= step.now ? maxSessionRenewalsInFlight : 1)) return;
  ownership.hasPendingEvents = false;
  ownership.polledAt = step.now;
  scheduleSessionRenewal(ownership, step.now);
  enqueue(step, null, 'write', sessionRenewalOperation);
}

/**
 * Queues the command that opens a session. Other commands wait for its result. The command carries a nonce
 * that changes with each restart.
 */
export function openSession(step: PbftClientStepContext): void {
  const { state } = step;
  state.isOpening = true;
  const nonce = `${state.incarnation}/${state.nextId}`;
  enqueue(step, null, 'openSession', encodeOpenSession(state.self, nonce));
}

export function onOpenSessionResult(step: PbftClientStepContext, result: Uint8Array): void {
  const { state } = step;
  const answer = tryDecodeAnswer(result);
  state.isOpening = false;
  if (answer?.kind !== 'opened') return openSession(step);
  state.session = answer.session;
  state.nextSequence = 1;
}

export function onResult(step: PbftClientStepContext, asked: PendingOperation, result: Uint8Array): void {
  const answer = tryDecodeAnswer(result);
  if (answer?.kind === 'result') {
    applySessionInfoFromResponse(step, answer.update, asked.sequence);
    if (isRenewal(asked))
      handleSessionRenewalResponse(step, answer.update, isWatching(step.state), asked.sequence);
    return reply(step, asked, answer.result);
  }
  // A renewal is always well formed, so a rejected renewal means that the session is unusable. Retrying would
  // loop forever.
  const isExpired = answer?.kind === 'session-expired' || isRenewal(asked);
  if (asked.request !== null) refuse(step, asked.request, isExpired ? 'session-expired' : 'bad-command');
  if (isExpired) expireSession(step);
}

function isWatching(state: ClientState): boolean {
  return pendingOperations(state).some(({ operation }) => isEncodedWatchCommand(operation));
}

/**
 * Handles the expiry of the session. The store no longer knows which of its commands were executed, so
 * commands already sent fail with `session-expired`. Unsent commands move to a new session.
 */
function expireSession(step: PbftClientStepContext): void {
  const { state } = step;
  if (state.session === null) return;
  state.session = null;
  dropSessionResources(step);
  for (const sent of state.inFlight) {
    if (sent.request === null) continue;
    sent.operations.forEach((asked, place) => {
      if (asked === null || asked.mode === 'openSession') return;
      if (asked.request !== null) refuse(step, asked.request, 'session-expired');
      sent.operations[place] = null;
    });
  }
  removeCompletedRequests(state);
  for (const { operation } of state.waiting) updateSessionRenewalForCommand(step, operation);
  if (!state.isOpening && state.waiting.length > 0) openSession(step);
}
