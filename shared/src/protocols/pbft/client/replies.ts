import type { NodeId } from '../../../core/index.js';
import { tryDecodeAnswer } from '../../../store/index.js';
import type { PbftMessage, ReadReplyMessage, ReplyMessage } from '../messages.js';
import type {
  InFlightRequest,
  PbftClientStepContext,
  PendingOperation,
  ReplicaReply,
} from './client-state.js';
import { refuse, removeCompletedRequests, reply, unassignedSequence } from './queue.js';
import { findAgreedResult } from './votes.js';

export function onDeliver(step: PbftClientStepContext, from: NodeId, message: PbftMessage): void {
  if (message.type !== 'reply' && message.type !== 'readReply') return;
  const { state } = step;
  state.views[from] = Math.max(state.views[from] ?? 0, message.view);
  const isOrdered = message.type === 'reply';
  const sent = state.inFlight.find(
    (each) => each.number === message.number && (each.request !== null) === isOrdered,
  );
  if (sent === undefined) return;
  for (const { place, vote } of votesIn(message)) countReply(step, sent, from, place, vote);
  removeCompletedRequests(state);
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
  const needsQuorum = state.options.readOnlyOptimisation;
  const result = findAgreedResult(state.group, votes, needsQuorum);
  if (result === null) return;
  sent.operations[place] = null;
  if (sent.request === null) reply(step, asked, result);
  else onResult(step, asked, result);
}

/**
 * Requeues a failed read-only request so that it goes through consensus like a write. Such a request fails
 * when the replies differ or too few arrive.
 */
export function retryReadThroughConsensus(step: PbftClientStepContext, sent: InFlightRequest): void {
  const { state } = step;
  state.inFlight.splice(state.inFlight.indexOf(sent), 1);
  for (const asked of sent.operations) {
    if (asked !== null) state.waiting.push({ ...asked, sequence: unassignedSequence });
  }
}

function onResult(step: PbftClientStepContext, asked: PendingOperation, result: Uint8Array): void {
  const answer = tryDecodeAnswer(result);
  if (answer?.kind === 'result') return reply(step, asked, answer.result);
  if (answer?.kind !== 'session-expired') return refuse(step, asked.request, 'bad-command');
  refuse(step, asked.request, 'session-expired');
  replaceSession(step, answer.nextSession);
}

/**
 * Continues in another session. Commands that were already sent fail, because they may or may not have been executed.
 * Unsent ones move to the new session.
 */
function replaceSession(step: PbftClientStepContext, session: number): void {
  const { state } = step;
  for (const { request, operations } of state.inFlight) {
    if (request === null) continue;
    for (const asked of operations) if (asked !== null) refuse(step, asked.request, 'session-expired');
    operations.fill(null);
  }
  state.session = session;
  state.nextSequence = 1;
}
