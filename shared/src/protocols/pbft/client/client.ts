import {
  clientInstanceName,
  type Effect,
  type NodeId,
  type Observation,
  type Process,
  type ProcessEvent,
  type RequestError,
  type RequestId,
  serverInstanceName,
} from '../../../core/index.js';
import {
  encodeEnvelope,
  encodeOpenSession,
  isEncodedWatchCommand,
  isSessionExpiryClaim,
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
import { getPrimaryForView } from '../certificates.js';
import {
  maxOperationsPerRequest,
  maxReadsPerClient,
  type PbftMessage,
  type ReadReplyMessage,
  type ReplyMessage,
  type Request,
  targetRequestSizeBytes,
} from '../messages.js';
import type { PbftOptions } from '../options.js';
import { findAgreedResult, findHighestConfirmedView } from '../votes.js';
import {
  type ClientState,
  createClient,
  type InFlightRequest,
  incarnationWriteId,
  type PbftClientStepContext,
  type PendingOperation,
  type ReplicaReply,
} from './client-state.js';

const retryTimer = 'retry';
const incarnationKey = 'incarnation';
/**
 * Size of the range of request numbers that the client reserves at each restart, so that it never reuses a
 * number.
 */
const requestsPerIncarnation = 2 ** 32;
/**
 * Number of attempts before a request may be resent under a new number. By then it has been sent to all
 * replicas twice, and they have had time to reply.
 */
const attemptsBeforeReissue = 3;

/**
 * The PBFT client, which runs on every node. It signs each request and sends it to the primary. After a
 * timeout it retransmits to all replicas. It accepts a result once enough replicas agree on it.
 */
export const pbftClient: Process<ClientState, PbftMessage, PbftOptions> = {
  create: ({ self, voters, options }) => createClient(self, voters, options),
  step,
  observe,
};

function step(state: ClientState, event: ProcessEvent<PbftMessage>): Effect<PbftMessage>[] {
  const step: PbftClientStepContext = { state, now: event.now, effects: [] };
  switch (event.type) {
    case 'start':
      startIncarnation(step, event.disk.values[incarnationKey]);
      break;
    case 'propose':
      submitOperation(step, event.request, 'write', event.operation);
      break;
    case 'read':
      submitOperation(step, event.request, 'read', event.operation);
      break;
    // PBFT supports neither membership changes nor leadership transfer.
    case 'control':
      refuse(step, event.request, 'unsupported');
      break;
    case 'deliver':
      if (state.group.replicas.includes(event.from)) onDeliver(step, event.from, event.message);
      break;
    case 'timeout':
      onRetryTimeout(step);
      break;
    case 'peerUp':
      if (!state.connectedPeers.includes(event.peer)) state.connectedPeers.push(event.peer);
      break;
    case 'peerDown':
      onPeerDown(step, event.peer);
      break;
    default:
      break;
  }
  renewIfDue(step);
  sendWaiting(step);
  return step.effects;
}

function startIncarnation(step: PbftClientStepContext, stored: unknown): void {
  const { state } = step;
  state.incarnation = (typeof stored === 'number' ? stored : 0) + 1;
  state.nextNumber = state.incarnation * requestsPerIncarnation + 1;
  state.nextRead = state.nextNumber;
  const ops = [{ kind: 'set', key: incarnationKey, value: state.incarnation }] as const;
  step.effects.push({ type: 'persist', write: incarnationWriteId, ops });
}

function submitOperation(
  step: PbftClientStepContext,
  request: RequestId,
  mode: 'write' | 'read',
  operation: Uint8Array,
): void {
  const { state } = step;
  const { options } = state;
  if (operation.length > options.commandBytesMax) return refuse(step, request, 'too-large');
  // The client's own requests are not counted. Expiry claims are counted separately, so that a backlog of commands cannot block them.
  const open = pendingOperations(state).filter(
    (asked) =>
      asked.request !== null && isSessionExpiryClaim(asked.operation) === isSessionExpiryClaim(operation),
  );
  if (open.length >= options.clientRequestsMax) return refuse(step, request, 'busy');
  // An empty operation only asks the client to open a session.
  if (operation.length === 0) {
    if (state.session === null && !state.isOpening) openSession(step);
    step.effects.push({ type: 'reply', request, result: operation });
    return;
  }
  updateSessionRenewalForCommand(step, operation);
  // A read-only request carries no watch events, so a client with ephemeral entries or watches has its reads
  // ordered.
  const isOrdered = mode === 'read' && state.ownership.sessionMs > 0;
  enqueue(step, request, mode, operation, isOrdered ? toBeOrdered : 0);
  // A read-only request needs no session, but an ordered read needs one like any other command.
  const needsSession = mode === 'write' || isOrdered || !options.readOnlyOptimisation;
  if (needsSession && state.session === null && !state.isOpening) openSession(step);
}

/** Returns the operations that are waiting to be sent or answered. */
function pendingOperations({ waiting, inFlight }: ClientState): readonly PendingOperation[] {
  return [...waiting, ...inFlight.flatMap(({ operations }) => operations)].filter((asked) => asked !== null);
}

function enqueue(
  step: PbftClientStepContext,
  request: RequestId | null,
  mode: PendingOperation['mode'],
  operation: Uint8Array,
  sequence = 0,
): void {
  const { state, now } = step;
  const deadlineAt = now + state.options.requestTimeoutMs;
  state.waiting.push({ id: state.nextId, request, mode, operation, deadlineAt, sequence });
  state.nextId += 1;
  scheduleRetry(step, deadlineAt);
}

/**
 * Renews the client's session when a renewal is due. Only a session with ephemeral keys or watches (as in
 * ZooKeeper) is renewed.
 */
function renewIfDue(step: PbftClientStepContext): void {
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

function isRenewal({ request, mode }: PendingOperation): boolean {
  return request === null && mode === 'write';
}

/**
 * Queues the command that opens a session. Other commands wait for its result. The command carries a nonce
 * that changes with each restart.
 */
function openSession(step: PbftClientStepContext): void {
  const { state } = step;
  state.isOpening = true;
  const nonce = `${state.incarnation}/${state.nextId}`;
  enqueue(step, null, 'openSession', encodeOpenSession(state.self, nonce));
}

function refuse(step: PbftClientStepContext, request: RequestId, error: RequestError): void {
  step.effects.push({ type: 'refuse', request, error });
}

/** Sends queued operations, as far as the limits on requests in flight allow. */
function sendWaiting(step: PbftClientStepContext): void {
  const { state } = step;
  if (state.options.readOnlyOptimisation) sendReads(step);
  // Section 4.1: a client has one outstanding request at a time. Operations that arrive meanwhile are
  // combined into the next request.
  if (state.inFlight.some(({ request }) => request !== null)) return;
  const asked = takeNextOperations(state);
  if (asked.length > 0) sendRequest(step, asked);
}

/**
 * Removes and returns as many queued operations as fit into one request. Operations that need a session stay
 * queued until one is open.
 */
function takeNextOperations(state: ClientState): PendingOperation[] {
  const { waiting, session, options } = state;
  const taken: PendingOperation[] = [];
  let bytes = 0;
  for (let at = 0; at < waiting.length && taken.length < maxOperationsPerRequest; ) {
    const next = waiting[at];
    const isRead = next?.mode === 'read' && options.readOnlyOptimisation && next.sequence === 0;
    if (next === undefined || isRead || (next.mode !== 'openSession' && session === null)) {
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
    if (each.mode === 'openSession') continue;
    each.sequence = state.nextSequence;
    state.nextSequence += 1;
  }
  const sent = createRequest(state, asked);
  const primary = getPrimaryForView(state.group, findHighestConfirmedView(state.group, state.views));
  const isReachable = primary === state.self || state.connectedPeers.includes(primary);
  transmit(step, sent, isReachable ? [primary] : state.group.replicas);
}

/** Builds a request from these operations and records it as in flight. The caller transmits it. */
function createRequest(state: ClientState, asked: readonly PendingOperation[]): InFlightRequest {
  const first = firstUnanswered(state, asked);
  const operations = asked.map((each) => encodeOperation(state, each, first));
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

function encodeOperation(
  { self: client, session, ownership: { lastEventSeen: received } }: ClientState,
  { mode, sequence, operation }: PendingOperation,
  first: number,
): Uint8Array {
  if (mode === 'openSession' || session === null) return operation;
  return encodeEnvelope({
    client,
    session,
    sequence,
    firstUnanswered: first,
    lastEventSeen: received,
    operation,
  });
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

/** Sends queued read-only requests to all replicas at once (section 5.1.3). */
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

function transmit(step: PbftClientStepContext, sent: InFlightRequest, to: readonly NodeId[]): void {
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

function onDeliver(step: PbftClientStepContext, from: NodeId, message: PbftMessage): void {
  if (message.type !== 'reply' && message.type !== 'readReply') return;
  const { state } = step;
  state.views[from] = Math.max(state.views[from] ?? 0, message.view);
  const isOrdered = message.type === 'reply';
  // An empty reply announces pending watch events. A false announcement only causes an early session renewal.
  if (isOrdered && message.results.length === 0) state.ownership.hasPendingEvents = true;
  const sent = state.inFlight.find(
    (each) => each.number === message.number && (each.request !== null) === isOrdered,
  );
  if (sent === undefined) return;
  for (const { place, vote } of votesIn(message)) countReply(step, sent, from, place, vote);
  removeDone(state);
}

function votesIn(
  message: ReplyMessage | ReadReplyMessage,
): readonly { readonly place: number; readonly vote: ReplicaReply }[] {
  // Replies to a read-only request count together, whichever views they come from.
  if (message.type === 'readReply')
    return [{ place: 0, vote: { result: message.result, tentativeIn: readView } }];
  const { tentative, results, view } = message;
  const tentativeIn = tentative ? view : null;
  return results.map(({ at: place, result }) => ({ place, vote: { result, tentativeIn } }));
}

/**
 * Placeholder sequence number for a read that must go through consensus like a write. The read gets its real
 * number when it is sent.
 */
const toBeOrdered = -1;
/** Placeholder view for replies to read-only requests, which belong to no view. */
const readView = -1;

function countReply(
  step: PbftClientStepContext,
  sent: InFlightRequest,
  from: NodeId,
  place: number,
  given: ReplicaReply,
): void {
  const { state } = step;
  const asked = sent.operations[place];
  const votes = sent.votes[place];
  if (asked === undefined || asked === null || votes === undefined) return;
  votes[from] = given;
  // Read-only requests cannot observe sessions, so opening a session does not need a full quorum of replies.
  const needsQuorum = state.options.readOnlyOptimisation && asked.mode !== 'openSession';
  const result = findAgreedResult(state.group, votes, needsQuorum);
  if (result === null) return;
  // The result could reveal a change before its watch event is delivered, so the read must be ordered.
  if (sent.request === null && state.ownership.sessionMs > 0) return orderRead(step, sent);
  sent.operations[place] = null;
  if (asked.mode === 'openSession') onOpened(step, result);
  else if (sent.request === null) reply(step, asked, result);
  else onResult(step, asked, result);
}

function reply(step: PbftClientStepContext, { request }: PendingOperation, result: Uint8Array): void {
  if (request !== null) step.effects.push({ type: 'reply', request, result });
}

function onOpened(step: PbftClientStepContext, result: Uint8Array): void {
  const { state } = step;
  const answer = tryDecodeAnswer(result);
  state.isOpening = false;
  if (answer?.kind !== 'opened') return openSession(step);
  state.session = answer.session;
  state.nextSequence = 1;
}

function onResult(step: PbftClientStepContext, asked: PendingOperation, result: Uint8Array): void {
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
  removeDone(state);
  for (const { operation } of state.waiting) updateSessionRenewalForCommand(step, operation);
  if (!state.isOpening && state.waiting.length > 0) openSession(step);
}

/**
 * Fails operations that are past their deadline, and retransmits overdue requests to all replicas (section
 * 4.1).
 */
function onRetryTimeout(step: PbftClientStepContext): void {
  const { state, now } = step;
  state.wakeAt = null;
  expireOperations(step);
  for (const sent of [...state.inFlight]) {
    if (sent.resendAt > now) continue;
    if (sent.request === null) orderRead(step, sent);
    else transmit(step, shouldReissue(state, sent) ? reissue(state, sent) : sent, state.group.replicas);
  }
  for (const { deadlineAt } of state.waiting) scheduleRetry(step, deadlineAt);
  for (const { resendAt, operations } of state.inFlight) {
    scheduleRetry(step, resendAt);
    for (const each of operations) if (each !== null) scheduleRetry(step, each.deadlineAt);
  }
}

/**
 * Requeues a failed read-only request so that it goes through consensus like a write. Such a request fails
 * when the replies differ or too few arrive.
 */
function orderRead(step: PbftClientStepContext, sent: InFlightRequest): void {
  const { state } = step;
  state.inFlight.splice(state.inFlight.indexOf(sent), 1);
  for (const asked of sent.operations) {
    if (asked !== null) state.waiting.push({ ...asked, sequence: toBeOrdered });
  }
  if (state.session === null && !state.isOpening) openSession(step);
}

/**
 * Returns whether to resend a request under a new number. This is needed when, despite retries, f + 1
 * replicas have replied but a quorum has not.
 */
function shouldReissue({ group }: ClientState, it: InFlightRequest): boolean {
  if (it.attempts < it.reissueAfterAttempts) return false;
  return it.votes.every(
    (each, place) => it.operations[place] === null || findAgreedResult(group, each, false) !== null,
  );
}

/**
 * Resends a request's unanswered operations under a new request number. The replicated store deduplicates
 * them.
 *
 * Replicas that have executed the old request no longer run a view-change timer for it. A new request starts
 * that timer on all of them, so they change view together if it cannot be ordered.
 */
function reissue(state: ClientState, sent: InFlightRequest): InFlightRequest {
  const open = sent.operations.flatMap((asked, place) => (asked === null ? [] : [{ asked, place }]));
  state.inFlight.splice(state.inFlight.indexOf(sent), 1);
  const next = createRequest(
    state,
    open.map(({ asked }) => asked),
  );
  open.forEach(({ place }, at) => {
    const finalVotes = Object.entries(sent.votes[place] ?? {}).filter(
      ([, { tentativeIn }]) => tentativeIn === null,
    );
    next.votes[at] = Object.fromEntries(finalVotes);
  });
  next.attempts = sent.attempts;
  next.reissueAfterAttempts = sent.attempts + attemptsBeforeReissue;
  return next;
}

function expireOperations(step: PbftClientStepContext): void {
  const { state, now } = step;
  for (let at = state.waiting.length - 1; at >= 0; at--) {
    const asked = state.waiting[at];
    if (asked === undefined || asked.deadlineAt > now || extendSessionDeadline(step, asked)) continue;
    state.waiting.splice(at, 1);
    timeOut(step, asked);
  }
  for (const sent of state.inFlight) {
    sent.operations.forEach((asked, place) => {
      if (asked === null || asked.deadlineAt > now || extendSessionDeadline(step, asked)) return;
      sent.operations[place] = null;
      timeOut(step, asked);
    });
  }
  removeDone(state);
}

/**
 * Extends the deadline of an `openSession` operation while user commands still wait for the session. Returns
 * whether the deadline was extended.
 */
function extendSessionDeadline({ state, now }: PbftClientStepContext, asked: PendingOperation): boolean {
  const isWanted = asked.mode === 'openSession' && state.waiting.some(({ request }) => request !== null);
  if (isWanted) asked.deadlineAt = now + state.options.requestTimeoutMs;
  return isWanted;
}

function timeOut(step: PbftClientStepContext, { request, mode }: PendingOperation): void {
  if (request !== null) refuse(step, request, 'timeout');
  else if (mode === 'openSession') step.state.isOpening = false;
}

function removeDone(state: ClientState): void {
  const open = state.inFlight.filter(({ operations }) => operations.some((each) => each !== null));
  state.inFlight.splice(0, state.inFlight.length, ...open);
}

/**
 * If the link to the primary goes down, retransmits requests to all replicas immediately, because they may
 * have been lost with the link.
 */
function onPeerDown(step: PbftClientStepContext, peer: NodeId): void {
  const { state } = step;
  const at = state.connectedPeers.indexOf(peer);
  if (at >= 0) state.connectedPeers.splice(at, 1);
  if (getPrimaryForView(state.group, findHighestConfirmedView(state.group, state.views)) !== peer) return;
  for (const sent of state.inFlight) {
    if (sent.request !== null && sent.attempts === 1) transmit(step, sent, state.group.replicas);
  }
}

/** Ensures that the retry timer fires no later than the time `at`, in milliseconds. */
function scheduleRetry(step: PbftClientStepContext, at: number): void {
  const { state, now } = step;
  if (state.wakeAt !== null && state.wakeAt <= at) return;
  state.wakeAt = at;
  step.effects.push({ type: 'setTimer', timer: retryTimer, afterMs: Math.max(0, at - now) });
}

function observe(state: ClientState): Observation {
  const view = findHighestConfirmedView(state.group, state.views);
  return {
    role: 'client',
    epoch: view,
    leader: getPrimaryForView(state.group, view),
    firstIndex: 1,
    lastIndex: 0,
    commitIndex: 0,
    appliedIndex: 0,
    logEpochs: [],
    detail: { session: state.session, waiting: state.waiting.length, messages: state.inFlight.length },
  };
}
