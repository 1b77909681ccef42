import type { NodeId } from '../../../core/index.js';
import type { PbftMessage, ReadReplyMessage, ReplyMessage } from '../messages.js';
import type { InFlightRequest, PbftClientStepContext, ReplicaReply } from './client-state.js';
import { removeCompletedRequests, reply, unassignedSequence } from './queue.js';
import { onOpenSessionResult, onResult, openSession } from './session.js';
import { findAgreedResult } from './votes.js';

export function onDeliver(step: PbftClientStepContext, from: NodeId, message: PbftMessage): void {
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
  // Read-only requests cannot observe sessions, so opening a session does not need a full quorum of replies.
  const needsQuorum = state.options.readOnlyOptimisation && asked.mode !== 'openSession';
  const result = findAgreedResult(state.group, votes, needsQuorum);
  if (result === null) return;
  // The result could reveal a change before its watch event is delivered, so the read must be ordered.
  if (sent.request === null && state.ownership.sessionMs > 0) return retryReadThroughConsensus(step, sent);
  sent.operations[place] = null;
  if (asked.mode === 'openSession') onOpenSessionResult(step, result);
  else if (sent.request === null) reply(step, asked, result);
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
  if (state.session === null && !state.isOpening) openSession(step);
}
