import { isBatchable, maxCachedAnswersPerSession } from '../../commands/index.js';
import { type AdminAction, type NodeId, serverInstanceName, type WriteId } from '../../core/index.js';
import { batchWaitingCommands } from './batching.js';
import type {
  ClientState,
  ClientStepContext,
  PendingClientRequest,
  SubmittedCommand,
} from './client-state.js';
import {
  type ClientMessage,
  type ClientRequest,
  maxRequestBytesPerMessage,
  maxRequestsPerMessage,
} from './messages.js';
import { enqueueRequest, scheduleRetryTimerNoLaterThan } from './requests.js';
import { getServersToTry } from './servers.js';
import { encodeRequestBody, getFirstUnansweredSequence } from './session.js';

export const incarnationWrite: WriteId = 1;
/**
 * Maximum number of request messages that may await a response. Further requests wait and are then sent
 * together in one message.
 */
const maxMessagesInFlight = 4;

function isDue({ now }: ClientStepContext, { messageId, resendAt, held }: PendingClientRequest): boolean {
  return messageId === 0 && resendAt <= now && held === null;
}

/** Creates the request for a user's command. */
export function startCommand(
  step: ClientStepContext,
  { request, isRead, operation, mayBatch, deadlineAt }: SubmittedCommand,
): void {
  const { state } = step;
  const added = enqueueRequest(step, request, isRead ? 'read' : 'write', operation);
  added.mayBatch = mayBatch && !state.options.oneEntryPerCommand && isBatchable(operation);
  added.deadlineAt = deadlineAt;
  scheduleRetryTimerNoLaterThan(step, deadlineAt);
}

/** Sends the reads and writes that are due, until the maximum number of messages is in flight. */
export function sendCommands(step: ClientStepContext): void {
  const { state } = step;
  if (state.messagesInFlight.length >= maxMessagesInFlight) return;
  batchWaitingCommands(state);
  // The store retains at most `maxCachedAnswersPerSession` results from the first unanswered command onwards, and ends a
  // session that needs more.
  let sequencesLeft = getFirstUnansweredSequence(state) + maxCachedAnswersPerSession - state.nextSequence;
  const waiting = state.requests.filter(
    (request) =>
      isDue(step, request) &&
      request.action === null &&
      (request.mode !== 'write' || request.sequence > 0 || sequencesLeft-- > 0),
  );
  for (let from = 0; from < waiting.length && state.messagesInFlight.length < maxMessagesInFlight; ) {
    from += sendRequests(step, waiting.slice(from, from + maxRequestsPerMessage));
  }
}

/** Sends as many of `requests` as fit in one message, and returns how many that is. */
function sendRequests(step: ClientStepContext, requests: readonly PendingClientRequest[]): number {
  const { state } = step;
  const messageId = state.nextMessageId++;
  const sent: ClientRequest[] = [];
  let bytes = 0;
  for (const request of requests) {
    bytes += request.operation.length;
    if (bytes > maxRequestBytesPerMessage && sent.length > 0) break;
    sent.push(toMessage(step, request, messageId));
  }
  state.lastAsked = targetServer(state);
  state.messagesInFlight.push({ messageId, open: sent.length });
  const { self: client, configuration } = state;
  sendToServer(step, { type: 'clientRequests', client, hops: 0, configuration, requests: sent });
  return sent.length;
}

/**
 * Sends the administrative requests that are due, one per message. The request that has waited longest goes
 * first, so that retries of a stuck membership change cannot block the request that cancels it.
 */
export function sendAdminRequests(step: ClientStepContext): void {
  const { state } = step;
  const { self: client, configuration } = state;
  const controls = state.requests.filter(
    (each): each is PendingClientRequest & { action: AdminAction } => each.action !== null,
  );
  const inFlight = controls.filter(({ messageId }) => messageId !== 0).length;
  const due = controls.filter((control) => isDue(step, control)).sort((a, b) => a.resendAt - b.resendAt);
  for (const control of due.slice(0, maxMessagesInFlight - inFlight)) {
    markSent(step, control, state.nextMessageId++);
    const { id: request, action } = control;
    sendToServer(step, { type: 'controlRequest', client, hops: 0, configuration, request, action });
  }
}

function sendToServer(step: ClientStepContext, message: ClientMessage): void {
  const to = targetServer(step.state);
  step.effects.push({ type: 'send', to, instance: serverInstanceName, message, after: incarnationWrite });
}

function toMessage(step: ClientStepContext, request: PendingClientRequest, messageId: number): ClientRequest {
  const { state } = step;
  if (request.mode === 'write' && request.sequence === 0) request.sequence = state.nextSequence++;
  markSent(step, request, messageId);
  return {
    request: request.id,
    mode: request.mode === 'read' ? 'read' : 'write',
    body: encodeRequestBody(state, request),
  };
}

function markSent(step: ClientStepContext, request: PendingClientRequest, messageId: number): void {
  const { retryMinMs, retryMaxMs } = step.state.options;
  request.messageId = messageId;
  request.resendAt = step.now + Math.min(retryMaxMs, retryMinMs * 2 ** request.timeouts);
  request.attempts += 1;
  scheduleRetryTimerNoLaterThan(step, request.resendAt);
}

export function targetServer(state: ClientState): NodeId {
  const { leader, rotation, self } = state;
  const servers = getServersToTry(state);
  return leader ?? servers[rotation % servers.length] ?? self;
}
