import type { NodeId } from '../../core/index.js';
import {
  acceptClientRequests,
  type ClientRequest,
  type ClientRequests,
  maxHops,
  respondRetry,
  trackWrites,
} from '../client/index.js';
import { bytesBetween, lastIndex } from '../log/index.js';
import { advanceCommit } from './broadcast.js';
import { lastZxid, type Transaction } from './history.js';
import { learners } from './observers.js';
import { addReads, readLocally } from './reads.js';
import { replicateTo } from './replication.js';
import type { LeadingRole } from './state.js';
import { appendTransactions, type Step, send } from './step.js';
import { nextZxid } from './zxid.js';

/** Maximum total size of a leader's uncommitted transactions, in bytes. */
const maxOutstandingBytes = 16 * 1024 * 1024;

/**
 * Handles client requests. Local reads are served on any server. A non-leader forwards other requests, or
 * asks the client to retry.
 */
export function onClientRequests(step: Step, message: ClientRequests): void {
  const { role, leader, self, voters } = step.state;
  const { client, hops, seen, requests } = message;
  if (seen !== undefined && requests.every(({ mode }) => mode === 'read'))
    return readLocally(step, seen, message);
  if (role.name === 'leading' && role.phase === 'broadcast')
    return acceptRequests(step, role, client, requests);
  // The leader accepts forwarded requests only from voters.
  const mayForward = voters.includes(self) && hops < maxHops;
  if (leader === null || !mayForward) return respondRetry(step, client, requests);
  send(step, leader, { ...message, hops: hops + 1 });
}

function acceptRequests(
  step: Step,
  role: LeadingRole,
  client: NodeId,
  requests: readonly ClientRequest[],
): void {
  const { history, commitIndex, options } = step.state;
  const { pendingRequestsMax: maxPending, outstandingMax } = options;
  const last = lastIndex(history);
  const capacity = {
    maxPending,
    writes: outstandingMax - (last - commitIndex),
    bytes: maxOutstandingBytes - bytesBetween(history, commitIndex, last),
    commitIndex,
  };
  const { writes, reads } = acceptClientRequests(step, role, client, requests, capacity);
  propose(step, role, client, writes);
  addReads(step, role, reads);
}

/** Assigns the next zxids to the writes, then persists and broadcasts them in parallel (phase 3). */
function propose(step: Step, role: LeadingRole, client: NodeId, writes: readonly ClientRequest[]): void {
  if (writes.length === 0) return;
  const { history } = step.state;
  trackWrites(role, client, writes, lastIndex(history) + 1);
  const transactions: Transaction[] = [];
  let last = lastZxid(history);
  for (const { body } of writes) {
    last = nextZxid(last, role.epoch);
    transactions.push({ zxid: last, command: body });
  }
  appendTransactions(step, transactions);
  for (const [node, follower] of learners(role)) replicateTo(step, role, node, follower);
  advanceCommit(step, role);
}
