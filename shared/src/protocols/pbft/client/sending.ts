import { clientInstanceName, type NodeId, serverInstanceName } from '../../../core/index.js';
import { encodeEnvelope } from '../../../store/index.js';
import {
  maxOperationsPerRequest,
  maxReadsPerClient,
  type PbftMessage,
  type Request,
  targetRequestSizeBytes,
} from '../messages.js';
import { slowMotionTimeoutsMs } from '../options.js';
import { getPrimaryForView } from '../replica-group.js';
import {
  type ClientState,
  type InFlightRequest,
  incarnationWriteId,
  type PbftClientStepContext,
  type PendingOperation,
} from './client-state.js';
import { scheduleRetry } from './queue.js';
import { findHighestConfirmedView } from './votes.js';

/**
 * Number of attempts before a request may be resent under a new number. By then it has been sent to all
 * replicas twice, and they have had time to reply.
 */
export const attemptsBeforeReissue = 3;
/** Brings a request's first retransmission forward in slow motion, because that starts the backups' view timers. */
export const multicastTimer = 'multicast';

/** Sends queued operations, as far as the limits on requests in flight allow. */
export function sendQueuedOperations(step: PbftClientStepContext): void {
  const { state } = step;
  if (state.options.readOnlyOptimisation) sendReads(step);
  // Section 4.1: a client has one outstanding request at a time. Operations that arrive meanwhile can be
  // combined into the next request.
  if (state.inFlight.some(({ request }) => request !== null)) return;
  const asked = takeNextOperations(state);
  if (asked.length > 0) sendRequest(step, asked);
}

/**
 * Removes and returns as many queued operations as fit into one request.
 */
function takeNextOperations(state: ClientState): PendingOperation[] {
  const { waiting, options } = state;
  const taken: PendingOperation[] = [];
  const maxOperations = options.oneEntryPerCommand ? 1 : maxOperationsPerRequest;
  let bytes = 0;
  for (let at = 0; at < waiting.length && taken.length < maxOperations; ) {
    const next = waiting[at];
    const isRead = next?.mode === 'read' && options.readOnlyOptimisation && next.sequence === 0;
    if (next === undefined || isRead) {
      at += 1;
      continue;
    }
    bytes += next.operation.length;
    if (bytes > targetRequestSizeBytes && taken.length > 0) break;
    taken.push(next);
    waiting.splice(at, 1);
  }
  return taken;
}

function sendRequest(step: PbftClientStepContext, asked: readonly PendingOperation[]): void {
  const { state } = step;
  for (const each of asked) {
    each.sequence = state.nextSequence;
    state.nextSequence += 1;
  }
  const sent = createRequest(state, asked);
  const primary = getPrimaryForView(state.group, findHighestConfirmedView(state.group, state.views));
  const isReachable = primary === state.self || state.connectedPeers.includes(primary);
  transmit(step, sent, isReachable ? [primary] : state.group.replicas);
  const { fastViewChanges, retryMinMs } = state.options;
  if (fastViewChanges && isReachable)
    step.effects.push({
      type: 'setTimer',
      timer: multicastTimer,
      afterMs: retryMinMs,
      slowMotionMs: slowMotionTimeoutsMs.multicast,
    });
}

/** Builds a request from these operations and records it as in flight. The caller transmits it. */
export function createRequest(state: ClientState, asked: readonly PendingOperation[]): InFlightRequest {
  const { self: client, session } = state;
  const first = firstUnanswered(state, asked);
  const operations = asked.map(({ sequence, operation }) =>
    encodeEnvelope({ client, session, sequence, firstUnanswered: first, operation }),
  );
  const number = state.nextNumber++;
  const request: Request = {
    signer: state.self,
    instance: clientInstanceName,
    statement: 'request',
    body: { number, operations },
    signature: null,
  };
  const sent = createInFlight(number, asked, { request, read: null });
  state.inFlight.push(sent);
  return sent;
}

function createInFlight(
  number: number,
  asked: readonly PendingOperation[],
  what: Pick<InFlightRequest, 'request' | 'read'>,
): InFlightRequest {
  return {
    number,
    ...what,
    operations: [...asked],
    votes: asked.map(() => ({})),
    resendAt: 0,
    attempts: 0,
    reissueAfterAttempts: attemptsBeforeReissue,
  };
}

/**
 * Returns the lowest session sequence number that still awaits a result. The store may discard the cached
 * results below it.
 */
function firstUnanswered(
  { inFlight, nextSequence }: ClientState,
  asked: readonly PendingOperation[],
): number {
  const open = inFlight.flatMap((each) => each.operations).filter((each) => each !== null);
  const sequences = [...open, ...asked].map(({ sequence }) => sequence).filter((sequence) => sequence > 0);
  return Math.min(nextSequence, ...sequences);
}

/** Sends queued read-only requests to all replicas at once (section 5.1). */
function sendReads(step: PbftClientStepContext): void {
  const { state } = step;
  let readsInFlight = state.inFlight.filter(({ read }) => read !== null).length;
  for (let at = 0; at < state.waiting.length && readsInFlight < maxReadsPerClient; ) {
    const next = state.waiting[at];
    if (next?.mode !== 'read' || next.sequence !== 0) {
      at += 1;
      continue;
    }
    state.waiting.splice(at, 1);
    const sent = createInFlight(state.nextRead++, [next], { request: null, read: next.operation });
    state.inFlight.push(sent);
    readsInFlight += 1;
    transmit(step, sent, state.group.replicas);
  }
}

export function transmit(step: PbftClientStepContext, sent: InFlightRequest, to: readonly NodeId[]): void {
  const { retryMinMs, retryMaxMs } = step.state.options;
  const { request, read, number } = sent;
  const message: PbftMessage | null =
    request !== null
      ? { type: 'request', request }
      : read !== null
        ? { type: 'read', number, operation: read }
        : null;
  if (message === null) return;
  for (const replica of to) {
    step.effects.push({
      type: 'send',
      to: replica,
      instance: serverInstanceName,
      message,
      after: incarnationWriteId,
    });
  }
  sent.resendAt = step.now + Math.min(retryMaxMs, retryMinMs * 2 ** Math.min(sent.attempts, 16));
  sent.attempts += 1;
  scheduleRetry(step, sent.resendAt);
}
