import type { Index, NodeId } from '../../core/index.js';
import { encodeAnswer } from '../../store/index.js';
import { type Answering, countOpen, type OpenRequests, type PendingRead, respond } from './answers.js';
import type { ClientRequest } from './messages.js';

/** How many more requests a leader can accept. */
export type Room = {
  /** Maximum number of unanswered requests, including those that the leader already has. */
  readonly pendingMax: number;
  /** Number of additional uncommitted writes allowed. `bytes` is the corresponding limit on their size. */
  readonly writes: number;
  readonly bytes: number;
  /** The leader's commit index. Writes up to it no longer count as uncommitted. */
  readonly commitIndex: Index;
};

/**
 * The requests that a leader accepts, and those that get a `busy` response. Requests in neither list are
 * duplicates of pending writes.
 */
export type Admitted = {
  readonly taken: readonly ClientRequest[];
  readonly refused: readonly ClientRequest[];
};

/**
 * Selects the leading requests of a client that the leader accepts. Retries of pending writes are skipped,
 * because duplicates in the log would add load. A client may take no more capacity than it leaves free, so
 * that it cannot starve others.
 */
export function admit(
  open: OpenRequests,
  client: NodeId,
  requests: readonly ClientRequest[],
  { pendingMax, writes, bytes, commitIndex }: Room,
): Admitted {
  const isOwn = (pending: { readonly client: NodeId }): boolean => pending.client === client;
  const ownWrites = open.writes.filter(isOwn);
  const own = [...ownWrites, ...[...open.confirming, ...open.waiting, ...open.queries].filter(isOwn)];
  const known = new Set(ownWrites.map(({ request }) => request));
  const fresh = requests.filter(({ request }) => !known.has(request));
  const room = pendingMax - countOpen(open);
  const uncommitted = ownWrites.filter(({ index }) => index > commitIndex);
  const ownBytes = uncommitted.reduce((sum, write) => sum + write.bytes, 0);
  let [taken, entries, bytesTaken] = [0, 0, 0];
  for (const { mode, body } of fresh) {
    if (own.length + taken >= room - taken) break;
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
 * Splits a client's admitted requests into writes and reads, and responds `busy` to the rest. Session expiry
 * claims are accepted only from the leader's own client, because a former leader's claim may count time in
 * which the session could not be renewed.
 */
export function takeRequests(
  step: Answering & { readonly state: { readonly self: NodeId } },
  open: OpenRequests,
  client: NodeId,
  asked: readonly ClientRequest[],
  room: Room,
): { readonly writes: readonly ClientRequest[]; readonly reads: readonly PendingRead[] } {
  const isForeign = ({ mode }: ClientRequest): boolean => mode === 'claim' && client !== step.state.self;
  const foreign = asked.filter(isForeign);
  const requests = foreign.length === 0 ? asked : asked.filter((request) => !isForeign(request));
  respond(
    step,
    client,
    foreign.map(({ request }) => ({ request, status: 'ok', result: notFromLeader })),
  );
  const { taken, refused } = admit(open, client, requests, room);
  respond(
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
