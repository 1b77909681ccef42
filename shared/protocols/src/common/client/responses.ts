import {
  type ApplyResult,
  clientInstanceName,
  type Effect,
  type Index,
  type NodeId,
} from '../../core/index.js';
import {
  type ClientRequest,
  type ClientResponse,
  type ClientResponses,
  countCommands,
  maxRequestBytesPerMessage,
  maxRequestsPerMessage,
} from './messages.js';
import { findRecentWrite, type RecentWrite } from './recent-writes.js';

/** A client's write that is in the leader's log and has not been answered yet. */
export type PendingWrite = {
  readonly index: Index;
  readonly client: NodeId;
  readonly request: number;
  readonly bytes: number;
  /** Number of commands in the entry. */
  readonly commands: number;
};
export type PendingRead = {
  readonly client: NodeId;
  readonly request: number;
  readonly operation: Uint8Array;
};
/** A client's read that is waiting for the store's result. */
type ReadAwaitingStoreResult = {
  readonly query: number;
  readonly client: NodeId;
  readonly request: number;
};

/** The client requests that a leader has not answered yet. */
export type UnansweredRequests = {
  /** The pending writes, in index order. */
  readonly writes: PendingWrite[];
  /** The latest writes, including answered ones. Empty unless the `oneEntryPerCommand` option is on. */
  readonly recentWrites: RecentWrite[];
  /**
   * Reads that wait for the next round of heartbeats, with which the leader confirms that it is still the
   * leader.
   */
  readonly waiting: readonly PendingRead[];
  readonly confirming: readonly PendingRead[];
  readonly queries: ReadAwaitingStoreResult[];
};

/** The server state and output that are needed to respond to clients while an event is being handled. */
export type ServerResponseContext = {
  readonly state: { readonly leader: NodeId | null; readonly appliedIndex: Index };
  readonly effects: { push(effect: Effect<ClientResponses>): unknown };
};

export type ResponseWithRecipient = { readonly client: NodeId; readonly response: ClientResponse };

/** Sends responses to a client, in several messages if they exceed the size limit for one. */
export function sendClientResponses(
  step: ServerResponseContext,
  client: NodeId,
  responses: readonly ClientResponse[],
): void {
  let part: ClientResponse[] = [];
  let bytes = 0;
  for (const response of responses) {
    const more = response.status === 'ok' ? response.result.length : 0;
    const isFull = part.length === maxRequestsPerMessage || bytes + more > maxRequestBytesPerMessage;
    if (isFull && part.length > 0) {
      sendResponses(step, client, part);
      part = [];
      bytes = 0;
    }
    part.push(response);
    bytes += more;
  }
  if (part.length > 0) sendResponses(step, client, part);
}

function sendResponses(
  step: ServerResponseContext,
  client: NodeId,
  responses: readonly ClientResponse[],
): void {
  const { leader, appliedIndex: applied } = step.state;
  const message: ClientResponses = { type: 'clientResponses', leader, applied, responses };
  step.effects.push({ type: 'send', to: client, instance: clientInstanceName, message });
}

/**
 * Notifies the client on this node of the new leader, so that it need not wait for a timeout. The
 * notification is a response message with no results.
 */
export function notifyLocalClientOfLeader(
  step: ServerResponseContext & { readonly state: { readonly self: NodeId } },
): void {
  sendResponses(step, step.state.self, []);
}

/** Sends responses to many requests, grouped into messages by client. */
export function sendResponsesGroupedByClient(
  step: ServerResponseContext,
  answers: readonly ResponseWithRecipient[],
): void {
  const byClient = new Map<NodeId, ClientResponse[]>();
  for (const { client, response } of answers) {
    const responses = byClient.get(client);
    if (responses === undefined) byClient.set(client, [response]);
    else responses.push(response);
  }
  for (const [client, responses] of byClient) sendClientResponses(step, client, responses);
}

/** Responds with `retry` to requests that this server has not accepted. */
export function respondWithRetry(
  step: ServerResponseContext,
  client: NodeId,
  requests: readonly ClientRequest[],
): void {
  sendClientResponses(
    step,
    client,
    requests.map(({ request }) => ({ request, status: 'retry' })),
  );
}

/** Responds to the writes whose entries have just been applied (Raft dissertation, section 6.3). */
export function respondToAppliedWrites(
  step: ServerResponseContext,
  open: UnansweredRequests,
  outcomes: readonly ApplyResult[],
): void {
  const { writes } = open;
  const answers: ResponseWithRecipient[] = [];
  let done = 0;
  for (const { index, result } of outcomes) {
    const write = writes[done];
    if (write?.index !== index) continue;
    done += 1;
    const recent = findRecentWrite(open.recentWrites, write.client, write.request);
    if (recent !== undefined) recent.result ??= result;
    answers.push({ client: write.client, response: { request: write.request, status: 'ok', result } });
  }
  writes.splice(0, done);
  sendResponsesGroupedByClient(step, answers);
}

/** Sends the store's result for a read to the client that requested it. */
export function respondWithReadResult(
  step: ServerResponseContext,
  { queries }: UnansweredRequests,
  query: number,
  result: Uint8Array,
): void {
  const at = queries.findIndex((pending) => pending.query === query);
  const pending = queries[at];
  if (pending === undefined) return;
  queries.splice(at, 1);
  sendClientResponses(step, pending.client, [{ request: pending.request, status: 'ok', result }]);
}

/**
 * Responds with `retry` to all pending requests when a leader steps down, since it can no longer know their
 * outcome.
 */
export function respondWithRetryToAllPending(
  step: ServerResponseContext,
  { writes, confirming, waiting, queries }: UnansweredRequests,
  others: readonly { readonly client: NodeId; readonly request: number }[] = [],
): void {
  const open = [...writes, ...confirming, ...waiting, ...queries, ...others];
  sendResponsesGroupedByClient(
    step,
    open.map(({ client, request }) => ({ client, response: { request, status: 'retry' } })),
  );
}

/** Returns the total number of pending writes and reads. */
export function countUnansweredRequests({
  writes,
  confirming,
  waiting,
  queries,
}: UnansweredRequests): number {
  return writes.length + confirming.length + waiting.length + queries.length;
}

/** Records a client's writes as pending at consecutive log indexes, starting at `firstIndex`. */
export function recordPendingWrites(
  { writes }: UnansweredRequests,
  client: NodeId,
  requests: readonly ClientRequest[],
  firstIndex: Index,
): void {
  requests.forEach(({ request, body }, i) => {
    writes.push({
      index: firstIndex + i,
      client,
      request,
      bytes: body.length,
      commands: countCommands(body),
    });
  });
}
