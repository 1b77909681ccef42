import {
  encodeEnvelope,
  encodeOpenSession,
  isList,
  isResultDiscarded,
  isWatch,
  readAnswer,
  renewal,
} from '../../store/index.js';
import type { ClientState, Request, ClientStep as Step } from './client-state.js';
import { endRenewal, loseAll, noteProposed, renewalsMax, renewLater, takeNews } from './ownership.js';
import { askAnew, enqueue, giveUp, isRead, refuse, remove, reply, wake } from './requests.js';

/* A client's session with the store (Raft's dissertation, 6.3): how it is opened, kept and lost, and what its answers bring. */

/** One committed command; commands wait for its answer. Its nonce is of this life alone, also where a disk was lost. */
export function openSession(step: Step): void {
  const { state } = step;
  state.opening = true;
  enqueue(step, null, 'openSession', encodeOpenSession(state.self, `${state.seed}/${state.nextRequest}`));
}

/** What is sent of a request: in the session's envelope where that has to be named. */
export function bodyOf(state: ClientState, { mode, sequence, operation }: Request): Uint8Array {
  const { self: client, session, ownership } = state;
  const { heard } = ownership;
  if (session === null) return operation;
  if (isRead(mode) && ownership.sessionMs > 0)
    return encodeEnvelope({ client, session, sequence: 1, firstUnanswered: 1, heard, operation });
  if (sequence === 0) return operation;
  const first = firstUnanswered(state);
  return encodeEnvelope({ client, session, sequence, firstUnanswered: first, heard, operation });
}

/** Returns the lowest sequence number that is still unanswered, whether in flight or waiting for a retry. The store may drop earlier answers. */
export function firstUnanswered(state: ClientState): number {
  const first = state.requests.find(({ sequence }) => sequence > 0);
  return first?.sequence ?? state.nextSequence;
}

/** The session is open: commands may go. */
export function onOpened(step: Step, result: Uint8Array): void {
  const { state } = step;
  const answer = readAnswer(result);
  state.opening = false;
  if (answer?.kind !== 'opened') return openSession(step);
  state.session = answer.session;
  state.nextSequence = 1;
}

/** The answer to a command of the session. */
export function onResult(step: Step, request: Request, result: Uint8Array): void {
  const answer = readAnswer(result);
  if (answer?.kind === 'result') {
    takeNews(step, answer.news, request.sequence);
    if (request.request === null) endRenewal(step, answer.news, isWatching(step.state), request.sequence);
    return reply(step, request, answer.result);
  }
  // Nothing is wrong with a renewal: where it is refused the session is of no use any more, and asking again would never end.
  // The same holds if the result of a pending command was discarded: a faulty server has used up the session's sequence numbers.
  const isExpired =
    answer?.kind === 'session-expired' || request.request === null || isResultDiscarded(answer);
  if (request.request !== null) refuse(step, request.request, isExpired ? 'session-expired' : 'bad-command');
  if (isExpired) expireSession(step);
}

function isWatching({ requests }: ClientState): boolean {
  return requests.some(({ operation }) => isWatch(operation));
}

/** The answer to a read, with the session's news where it owns something. One without may show what a watch has not told yet. */
export function onRead(step: Step, request: Request, result: Uint8Array): void {
  const { session, ownership } = step.state;
  const answer = isList(result) ? readAnswer(result) : null;
  if (answer?.kind === 'session-expired') return expireSession(step);
  const isWithout = answer?.kind !== 'result';
  if (isWithout && session !== null && ownership.sessionMs > 0) return askAnew(step.state, request);
  remove(step.state, request);
  if (isWithout) return reply(step, request, result);
  takeNews(step, answer.news, 0);
  if (request.request === null && ownership.isNudged) askForNews(step);
  reply(step, request, answer.result);
}

/** A server has news for this client: it asks for them, once at a time. */
export function onNudge(step: Step): void {
  const { ownership, requests } = step.state;
  if (ownership.sessionMs === 0) return;
  const isAsking = requests.some(({ request, mode }) => request === null && mode === 'read');
  if (isAsking) ownership.isNudged = true;
  else askForNews(step);
}

function askForNews(step: Step): void {
  step.state.ownership.isNudged = false;
  enqueue(step, null, 'read', renewal);
}

/** Who owns something says that it is still there. */
export function renewIfDue(step: Step): void {
  const { ownership, requests, session } = step.state;
  if (ownership.sessionMs === 0 || session === null) return;
  if (ownership.renewAt <= step.now) {
    const underWay = requests.filter(({ request, mode }) => request === null && mode === 'write');
    if (underWay.length < renewalsMax) enqueue(step, null, 'write', renewal);
    renewLater(ownership, step.now);
  }
  wake(step, ownership.renewAt);
}

/**
 * The store has forgotten this session, and with it which of its commands have been carried out: those that were ever sent
 * may have been. The others go into a new session.
 */
function expireSession(step: Step): void {
  const { state } = step;
  state.session = null;
  const hasLost = loseAll(step);
  for (const request of state.requests.filter(({ sequence }) => sequence > 0).reverse())
    giveUp(step, request, 'session-expired');
  for (const { operation } of state.requests) noteProposed(step, operation);
  if (hasLost) for (const read of state.requests.filter(({ mode }) => isRead(mode))) askAnew(state, read);
  if (!state.opening && state.requests.some(({ mode }) => mode === 'write')) openSession(step);
}
