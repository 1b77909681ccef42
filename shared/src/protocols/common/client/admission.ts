import type { Index, NodeId } from '../../../core/index.js';
import { encodeAnswer } from '../../../store/index.js';
import type { ClientRequest } from './messages.js';
import {
  countUnansweredRequests,
  type PendingRead,
  type ServerResponseContext,
  sendClientResponses,
  type UnansweredRequests,
} from './responses.js';

/** How many more requests a leader can accept. */
export type LeaderCapacity = {
  /** Maximum number of unanswered requests, including those that the leader already has. */
  readonly maxPending: number;
  /** Number of additional uncommitted writes that the leader can accept. */
  readonly writes: number;
  readonly bytes: number;
  /** The leader's commit index. Writes up to it no longer count as uncommitted. */
  readonly commitIndex: Index;
};

/**
 * The requests that a leader accepts, and those that get a `busy` response. Requests in neither list are
 * duplicates of pending writes.
 */
export type AdmissionResult = {
  readonly taken: readonly ClientRequest[];
  readonly refused: readonly ClientRequest[];
};

/**
 * Returns the requests of one client that fit within the leader's capacity, taken in order. A client may use
 * at most half of the capacity that the others leave free, so that it cannot starve them. Retries of pending
 * writes are skipped.
 */
export function selectRequestsWithinCapacity(
  open: UnansweredRequests,
  client: NodeId,
  requests: readonly ClientRequest[],
  { maxPending, writes, bytes, commitIndex }: LeaderCapacity,
): AdmissionResult {
  const isOwn = (pending: { readonly client: NodeId }): boolean => pending.client === client;
  const ownWrites = open.writes.filter(isOwn);
  const own = [...ownWrites, ...[...open.confirming, ...open.waiting, ...open.queries].filter(isOwn)];
  const known = new Set(ownWrites.map(({ request }) => request));
  const fresh = requests.filter(({ request }) => !known.has(request));
  const freeSlots = maxPending - countUnansweredRequests(open);
  const uncommitted = ownWrites.filter(({ index }) => index > commitIndex);
  const ownBytes = uncommitted.reduce((sum, write) => sum + write.bytes, 0);
  let [taken, entries, bytesTaken] = [0, 0, 0];
  for (const { mode, body } of fresh) {
    if (own.length + taken >= freeSlots - taken) break;
    if (mode !== 'read') {
      const isFull =
        uncommitted.length + entries >= writes - entries || ownBytes + bytesTaken >= bytes - bytesTaken;
      if (isFull) break;
      entries += 1;
      bytesTaken += body.length;
    }
    taken += 1;
  }
  return { taken: fresh.slice(0, taken), refused: fresh.slice(taken) };
}

const notFromLeader = encodeAnswer({
  kind: 'bad-command',
  why: 'only the leader may expire a session',
});

/**
 * Returns the writes and reads that the leader accepts from a client, and responds `busy` to those that do
 * not fit.
 *
 * Only the leader's own node may ask to expire an idle session. Another node's request may date from an
 * earlier leadership, and the session may be in use again.
 */
export function acceptClientRequests(
  step: ServerResponseContext & { readonly state: { readonly self: NodeId } },
  open: UnansweredRequests,
  client: NodeId,
  received: readonly ClientRequest[],
  capacity: LeaderCapacity,
): { readonly writes: readonly ClientRequest[]; readonly reads: readonly PendingRead[] } {
  const isForeign = ({ mode }: ClientRequest): boolean => mode === 'claim' && client !== step.state.self;
  const foreign = received.filter(isForeign);
  const requests = foreign.length === 0 ? received : received.filter((request) => !isForeign(request));
  sendClientResponses(
    step,
    client,
    foreign.map(({ request }) => ({ request, status: 'ok', result: notFromLeader })),
  );
  const { taken, refused } = selectRequestsWithinCapacity(open, client, requests, capacity);
  sendClientResponses(
    step,
    client,
    refused.map(({ request }) => ({ request, status: 'busy' })),
  );
  const reads = taken.filter(({ mode }) => mode === 'read');
  return {
    writes: taken.filter(({ mode }) => mode !== 'read'),
    reads: reads.map(({ request, body }) => ({ client, request, operation: body })),
  };
}
