import {
  clientInstance,
  type Effect,
  type NodeId,
  type Observation,
  type Process,
  type ProcessEvent,
  type RequestError,
  type RequestId,
  serverInstance,
} from '../../core/index.js';
import {
  encodeEnvelope,
  encodeOpenSession,
  isClaim,
  isWatch,
  readAnswer,
  renewal,
} from '../../store/index.js';
import { endRenewal, loseAll, noteProposed, renewalsMax, renewLater, takeNews } from '../client/index.js';
import { primaryOf } from './certificates.js';
import {
  type Asked,
  type ClientState,
  type ClientStep,
  createClient,
  incarnationWrite,
  type Sent,
  type Vote,
} from './client-state.js';
import {
  operationsPerRequestMax,
  type PbftMessage,
  type ReadReplyMessage,
  type ReplyMessage,
  type Request,
  readsPerClientMax,
  requestBytesMax,
} from './messages.js';
import type { PbftOptions } from './options.js';
import { agreedOn, viewOf } from './votes.js';

const retryTimer = 'retry';
const incarnationKey = 'incarnation';
/** Room for each life's request numbers, within the whole numbers that are exact. */
const requestsPerLife = 2 ** 32;
/** All replicas have been asked twice, and had the time to answer. */
const attemptsBeforeRenewal = 3;

/**
 * Signs what its users ask, gives it to the primary, and to all where that does not help, and believes what enough
 * replicas say alike. Runs on every tab of the run.
 */
export const pbftClient: Process<ClientState, PbftMessage, PbftOptions> = {
  create: ({ self, voters, options }) => createClient(self, voters, options),
  step,
  observe,
};

function step(state: ClientState, event: ProcessEvent<PbftMessage>): Effect<PbftMessage>[] {
  const step: ClientStep = { state, now: event.now, effects: [] };
  switch (event.type) {
    case 'start':
      beginLife(step, event.disk.values[incarnationKey]);
      break;
    case 'propose':
      add(step, event.request, 'write', event.operation);
      break;
    case 'read':
      add(step, event.request, 'read', event.operation);
      break;
    // Neither voters nor the primary change on request.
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
      if (!state.linked.includes(event.peer)) state.linked.push(event.peer);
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

function beginLife(step: ClientStep, held: unknown): void {
  const { state } = step;
  state.incarnation = (typeof held === 'number' ? held : 0) + 1;
  state.nextNumber = state.incarnation * requestsPerLife + 1;
  state.nextRead = state.nextNumber;
  const ops = [{ kind: 'set', key: incarnationKey, value: state.incarnation }] as const;
  step.effects.push({ type: 'persist', write: incarnationWrite, ops });
}

function add(step: ClientStep, request: RequestId, mode: 'write' | 'read', operation: Uint8Array): void {
  const { state } = step;
  const { options } = state;
  if (operation.length > options.commandBytesMax) return refuse(step, request, 'too-large');
  // The client's own requests are not counted. Expiry claims are counted separately, so that a backlog of commands cannot block them.
  const open = unanswered(state).filter(
    (asked) => asked.request !== null && isClaim(asked.operation) === isClaim(operation),
  );
  if (open.length >= options.clientRequestsMax) return refuse(step, request, 'busy');
  // Nothing was asked for but a session.
  if (operation.length === 0) {
    if (state.session === null && !state.isOpening) openSession(step);
    step.effects.push({ type: 'reply', request, result: operation });
    return;
  }
  noteProposed(step, operation);
  // Stores that are read as they are tell no session its news.
  const isOrdered = mode === 'read' && state.ownership.sessionMs > 0;
  enqueue(step, request, mode, operation, isOrdered ? toBeOrdered : 0);
  // A read of the stores takes no session; one that is ordered is a command like any other.
  const needsSession = mode === 'write' || isOrdered || !options.readOnlyOptimisation;
  if (needsSession && state.session === null && !state.isOpening) openSession(step);
}

/** Returns the operations that are waiting to be sent or answered. */
function unanswered({ waiting, sent }: ClientState): readonly Asked[] {
  return [...waiting, ...sent.flatMap(({ asked }) => asked)].filter((asked) => asked !== null);
}

function enqueue(
  step: ClientStep,
  request: RequestId | null,
  mode: Asked['mode'],
  operation: Uint8Array,
  sequence = 0,
): void {
  const { state, now } = step;
  const deadlineAt = now + state.options.requestTimeoutMs;
  state.waiting.push({ id: state.nextId, request, mode, operation, deadlineAt, sequence });
  state.nextId += 1;
  wake(step, deadlineAt);
}

/** Who owns something says that it is still there, and hears of its watches by that. */
function renewIfDue(step: ClientStep): void {
  const { ownership, session, options } = step.state;
  if (ownership.sessionMs === 0 || session === null) return;
  // One replica that speaks of news without end must not have all write renewals without end.
  const nudgedAt = ownership.isNudged ? ownership.askedAt + options.retryMinMs : Number.POSITIVE_INFINITY;
  const dueAt = Math.min(ownership.renewAt, nudgedAt);
  if (dueAt > step.now) return wake(step, dueAt);
  const underWay = unanswered(step.state).filter(isRenewal).length;
  if (underWay >= (ownership.renewAt <= step.now ? renewalsMax : 1)) return;
  ownership.isNudged = false;
  ownership.askedAt = step.now;
  renewLater(ownership, step.now);
  enqueue(step, null, 'write', renewal);
}

function isRenewal({ request, mode }: Asked): boolean {
  return request === null && mode === 'write';
}

/** One ordered command; commands wait for its answer. Its nonce is of this life alone. */
function openSession(step: ClientStep): void {
  const { state } = step;
  state.isOpening = true;
  const nonce = `${state.incarnation}/${state.nextId}`;
  enqueue(step, null, 'openSession', encodeOpenSession(state.self, nonce));
}

function refuse(step: ClientStep, request: RequestId, error: RequestError): void {
  step.effects.push({ type: 'refuse', request, error });
}

/** Sends what has not been sent yet, as far as there is room. */
function sendWaiting(step: ClientStep): void {
  const { state } = step;
  if (state.options.readOnlyOptimisation) sendReads(step);
  // 4.1: a client waits for one request before it sends the next. What comes meanwhile goes together, for the price of one.
  if (state.sent.some(({ request }) => request !== null)) return;
  const asked = takeNext(state);
  if (asked.length > 0) sendRequest(step, asked);
}

/** As many of the waiting as one request carries; what needs a session waits for it. */
function takeNext(state: ClientState): Asked[] {
  const { waiting, session, options } = state;
  const taken: Asked[] = [];
  let bytes = 0;
  for (let at = 0; at < waiting.length && taken.length < operationsPerRequestMax; ) {
    const next = waiting[at];
    const isRead = next?.mode === 'read' && options.readOnlyOptimisation && next.sequence === 0;
    if (next === undefined || isRead || (next.mode !== 'openSession' && session === null)) {
      at += 1;
      continue;
    }
    bytes += next.operation.length;
    if (bytes > requestBytesMax && taken.length > 0) break;
    taken.push(next);
    waiting.splice(at, 1);
  }
  return taken;
}

function sendRequest(step: ClientStep, asked: readonly Asked[]): void {
  const { state } = step;
  for (const each of asked) {
    if (each.mode === 'openSession') continue;
    each.sequence = state.nextSequence;
    state.nextSequence += 1;
  }
  const sent = requested(state, asked);
  const primary = primaryOf(state.group, viewOf(state.group, state.views));
  const isReachable = primary === state.self || state.linked.includes(primary);
  transmit(step, sent, isReachable ? [primary] : state.group.replicas);
}

/** Makes a request of these operations, which nobody has been told yet. */
function requested(state: ClientState, asked: readonly Asked[]): Sent {
  const first = firstUnanswered(state, asked);
  const operations = asked.map((each) => bodyOf(state, each, first));
  const number = state.nextNumber++;
  const request: Request = {
    signer: state.self,
    instance: clientInstance,
    statement: 'request',
    body: { number, operations },
    signature: null,
  };
  const sent = begun(number, asked, { request, read: null });
  state.sent.push(sent);
  return sent;
}

function begun(number: number, asked: readonly Asked[], what: Pick<Sent, 'request' | 'read'>): Sent {
  return {
    number,
    ...what,
    asked: [...asked],
    votes: asked.map(() => ({})),
    resendAt: 0,
    attempts: 0,
    renewableFrom: attemptsBeforeRenewal,
  };
}

function bodyOf(
  { self: client, session, ownership: { heard } }: ClientState,
  { mode, sequence, operation }: Asked,
  first: number,
): Uint8Array {
  if (mode === 'openSession' || session === null) return operation;
  return encodeEnvelope({ client, session, sequence, firstUnanswered: first, heard, operation });
}

/** Answers before it may be forgotten: nobody waits for them any more. */
function firstUnanswered({ sent, nextSequence }: ClientState, asked: readonly Asked[]): number {
  const open = sent.flatMap((each) => each.asked).filter((each) => each !== null);
  const sequences = [...open, ...asked].map(({ sequence }) => sequence).filter((sequence) => sequence > 0);
  return Math.min(nextSequence, ...sequences);
}

/** 5.1.3: reads go to all stores at once. */
function sendReads(step: ClientStep): void {
  const { state } = step;
  let onTheirWay = state.sent.filter(({ read }) => read !== null).length;
  for (let at = 0; at < state.waiting.length && onTheirWay < readsPerClientMax; ) {
    const next = state.waiting[at];
    if (next?.mode !== 'read' || next.sequence !== 0) {
      at += 1;
      continue;
    }
    state.waiting.splice(at, 1);
    const sent = begun(state.nextRead++, [next], { request: null, read: next.operation });
    state.sent.push(sent);
    onTheirWay += 1;
    transmit(step, sent, state.group.replicas);
  }
}

function transmit(step: ClientStep, sent: Sent, to: readonly NodeId[]): void {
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
      instance: serverInstance,
      message,
      after: incarnationWrite,
    });
  }
  sent.resendAt = step.now + Math.min(retryMaxMs, retryMinMs * 2 ** Math.min(sent.attempts, 16));
  sent.attempts += 1;
  wake(step, sent.resendAt);
}

function onDeliver(step: ClientStep, from: NodeId, message: PbftMessage): void {
  if (message.type !== 'reply' && message.type !== 'readReply') return;
  const { state } = step;
  state.views[from] = Math.max(state.views[from] ?? 0, message.view);
  const isOrdered = message.type === 'reply';
  // The primary has news for this client. Where that is a lie, a renewal has come early.
  if (isOrdered && message.results.length === 0) state.ownership.isNudged = true;
  const sent = state.sent.find(
    (each) => each.number === message.number && (each.request !== null) === isOrdered,
  );
  if (sent === undefined) return;
  for (const { place, vote } of votesIn(message)) take(step, sent, from, place, vote);
  removeDone(state);
}

function votesIn(
  message: ReplyMessage | ReadReplyMessage,
): readonly { readonly place: number; readonly vote: Vote }[] {
  // Stores are read as they are: there is no view in which they would have to agree.
  if (message.type === 'readReply')
    return [{ place: 0, vote: { result: message.result, tentativeIn: readView } }];
  const { tentative, results, view } = message;
  const tentativeIn = tentative ? view : null;
  return results.map(({ at: place, result }) => ({ place, vote: { result, tentativeIn } }));
}

/** Any sequence number but 0 says so of a read; it gets its own when it is sent. */
const toBeOrdered = -1;
/** Of no view. */
const readView = -1;

function take(step: ClientStep, sent: Sent, from: NodeId, place: number, given: Vote): void {
  const { state } = step;
  const asked = sent.asked[place];
  const votes = sent.votes[place];
  if (asked === undefined || asked === null || votes === undefined) return;
  votes[from] = given;
  // Of a session no read of the stores tells anything.
  const needsQuorum = state.options.readOnlyOptimisation && asked.mode !== 'openSession';
  const result = agreedOn(state.group, votes, needsQuorum);
  if (result === null) return;
  // It may show what a watch has not told yet.
  if (sent.request === null && state.ownership.sessionMs > 0) return orderRead(step, sent);
  sent.asked[place] = null;
  if (asked.mode === 'openSession') onOpened(step, result);
  else if (sent.request === null) reply(step, asked, result);
  else onResult(step, asked, result);
}

function reply(step: ClientStep, { request }: Asked, result: Uint8Array): void {
  if (request !== null) step.effects.push({ type: 'reply', request, result });
}

function onOpened(step: ClientStep, result: Uint8Array): void {
  const { state } = step;
  const answer = readAnswer(result);
  state.isOpening = false;
  if (answer?.kind !== 'opened') return openSession(step);
  state.session = answer.session;
  state.nextSequence = 1;
}

function onResult(step: ClientStep, asked: Asked, result: Uint8Array): void {
  const answer = readAnswer(result);
  if (answer?.kind === 'result') {
    takeNews(step, answer.news, asked.sequence);
    if (isRenewal(asked)) endRenewal(step, answer.news, isWatching(step.state), asked.sequence);
    return reply(step, asked, answer.result);
  }
  // Nothing is wrong with a renewal: where it is refused the session is of no use any more, and asking again would never end.
  const isExpired = answer?.kind === 'session-expired' || isRenewal(asked);
  if (asked.request !== null) refuse(step, asked.request, isExpired ? 'session-expired' : 'bad-command');
  if (isExpired) expireSession(step);
}

function isWatching(state: ClientState): boolean {
  return unanswered(state).some(({ operation }) => isWatch(operation));
}

/**
 * The store has forgotten this session, and with it which of its commands have been carried out: those that were ever sent
 * may have been. The others go into a new session.
 */
function expireSession(step: ClientStep): void {
  const { state } = step;
  if (state.session === null) return;
  state.session = null;
  loseAll(step);
  for (const sent of state.sent) {
    if (sent.request === null) continue;
    sent.asked.forEach((asked, place) => {
      if (asked === null || asked.mode === 'openSession') return;
      if (asked.request !== null) refuse(step, asked.request, 'session-expired');
      sent.asked[place] = null;
    });
  }
  removeDone(state);
  for (const { operation } of state.waiting) noteProposed(step, operation);
  if (!state.isOpening && state.waiting.length > 0) openSession(step);
}

/** Gives up what has waited too long, and asks all replicas about what has not been answered in time (4.1). */
function onRetryTimeout(step: ClientStep): void {
  const { state, now } = step;
  state.wakeAt = null;
  giveUp(step);
  for (const sent of [...state.sent]) {
    if (sent.resendAt > now) continue;
    if (sent.request === null) orderRead(step, sent);
    else transmit(step, isWorthRenewing(state, sent) ? renewed(state, sent) : sent, state.group.replicas);
  }
  for (const { deadlineAt } of state.waiting) wake(step, deadlineAt);
  for (const { resendAt, asked } of state.sent) {
    wake(step, resendAt);
    for (const each of asked) if (each !== null) wake(step, each.deadlineAt);
  }
}

/** The stores did not agree, since something is being written, or too few answered: the read is ordered like a write. */
function orderRead(step: ClientStep, sent: Sent): void {
  const { state } = step;
  state.sent.splice(state.sent.indexOf(sent), 1);
  for (const asked of sent.asked) {
    if (asked !== null) state.waiting.push({ ...asked, sequence: toBeOrdered });
  }
  if (state.session === null && !state.isOpening) openSession(step);
}

/** f + 1 have carried out all that is left of it, so that none of them waits for it any more; the others have not, though all were asked. */
function isWorthRenewing({ group }: ClientState, it: Sent): boolean {
  if (it.attempts < it.renewableFrom) return false;
  return it.votes.every((each, place) => it.asked[place] === null || agreedOn(group, each, false) !== null);
}

/**
 * Where an answer takes a quorum and too few give it: who is missing may have left the view, alone. The same commands in a request of
 * a new number make every replica wait for it, so that all go on together where it can't be ordered; the store carries them out once.
 */
function renewed(state: ClientState, sent: Sent): Sent {
  const open = sent.asked.flatMap((asked, place) => (asked === null ? [] : [{ asked, place }]));
  state.sent.splice(state.sent.indexOf(sent), 1);
  const next = requested(
    state,
    open.map(({ asked }) => asked),
  );
  open.forEach(({ place }, at) => {
    const firm = Object.entries(sent.votes[place] ?? {}).filter(
      ([, { tentativeIn }]) => tentativeIn === null,
    );
    next.votes[at] = Object.fromEntries(firm);
  });
  next.attempts = sent.attempts;
  next.renewableFrom = sent.attempts + attemptsBeforeRenewal;
  return next;
}

function giveUp(step: ClientStep): void {
  const { state, now } = step;
  for (let at = state.waiting.length - 1; at >= 0; at--) {
    const asked = state.waiting[at];
    if (asked === undefined || asked.deadlineAt > now || isStillWanted(step, asked)) continue;
    state.waiting.splice(at, 1);
    timeOut(step, asked);
  }
  for (const sent of state.sent) {
    sent.asked.forEach((asked, place) => {
      if (asked === null || asked.deadlineAt > now || isStillWanted(step, asked)) return;
      sent.asked[place] = null;
      timeOut(step, asked);
    });
  }
  removeDone(state);
}

/** Commands that came later than the attempt to open a session still wait for it, however long its answer takes. */
function isStillWanted({ state, now }: ClientStep, asked: Asked): boolean {
  const isWanted = asked.mode === 'openSession' && state.waiting.some(({ request }) => request !== null);
  if (isWanted) asked.deadlineAt = now + state.options.requestTimeoutMs;
  return isWanted;
}

function timeOut(step: ClientStep, { request, mode }: Asked): void {
  if (request !== null) refuse(step, request, 'timeout');
  else if (mode === 'openSession') step.state.isOpening = false;
}

function removeDone(state: ClientState): void {
  const open = state.sent.filter(({ asked }) => asked.some((each) => each !== null));
  state.sent.splice(0, state.sent.length, ...open);
}

/** A request on its way to the primary may be lost with the link, so all replicas are asked at once. */
function onPeerDown(step: ClientStep, peer: NodeId): void {
  const { state } = step;
  const at = state.linked.indexOf(peer);
  if (at >= 0) state.linked.splice(at, 1);
  if (primaryOf(state.group, viewOf(state.group, state.views)) !== peer) return;
  for (const sent of state.sent) {
    if (sent.request !== null && sent.attempts === 1) transmit(step, sent, state.group.replicas);
  }
}

/** Makes sure that the retry timer fires no later than `at`; it looks at everything then. */
function wake(step: ClientStep, at: number): void {
  const { state, now } = step;
  if (state.wakeAt !== null && state.wakeAt <= at) return;
  state.wakeAt = at;
  step.effects.push({ type: 'setTimer', timer: retryTimer, afterMs: Math.max(0, at - now) });
}

function observe(state: ClientState): Observation {
  const view = viewOf(state.group, state.views);
  return {
    role: 'client',
    reign: view,
    leader: primaryOf(state.group, view),
    firstIndex: 1,
    lastIndex: 0,
    commitIndex: 0,
    appliedIndex: 0,
    logReigns: [],
    detail: { session: state.session, waiting: state.waiting.length, messages: state.sent.length },
  };
}
