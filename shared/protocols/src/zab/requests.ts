import {
  acceptClientRequests,
  type ClientRequest,
  type ClientRequests,
  maxForwardingHops,
  recordPendingWrites,
  respondWithRetry,
} from '../common/client/index.js';
import { lastIndex, sumEntryBytesInRange } from '../common/log/index.js';
import type { NodeId } from '../core/index.js';
import { advanceCommit } from './broadcast.js';
import { recordProposedSequence, splitByClientOrder } from './client-order.js';
import { queueLinearizableReads } from './extensions/reads.js';
import { lastZxid, type Transaction } from './history.js';
import { replicateToFollower } from './replication.js';
import type { LeadingRole } from './state.js';
import { appendTransactions, send, type ZabStepContext } from './step.js';
import { nextZxid } from './zxid.js';

/** Maximum total size of a leader's uncommitted transactions, in bytes. */
const maxOutstandingBytes = 16 * 1024 * 1024;

/** Handles client requests. A non-leader forwards them, or asks the client to retry. */
export function onClientRequests(step: ZabStepContext, message: ClientRequests): void {
  const { role, leader } = step.state;
  const { client, hops, requests } = message;
  if (role.name === 'leading' && role.phase === 'broadcast')
    return acceptRequests(step, role, client, requests);
  if (leader === null || hops >= maxForwardingHops) return respondWithRetry(step, client, requests);
  send(step, leader, { ...message, hops: hops + 1 });
}

function acceptRequests(
  step: ZabStepContext,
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
    bytes: maxOutstandingBytes - sumEntryBytesInRange(history, commitIndex, last),
    commitIndex,
  };
  const { inOrder, early } = splitByClientOrder(role, client, requests);
  const { writes, reads } = acceptClientRequests(step, role, client, inOrder, capacity);
  respondWithRetry(step, client, early);
  propose(step, role, client, writes);
  queueLinearizableReads(step, role, reads);
}

/** Assigns the next zxids to the writes, then persists and broadcasts them in parallel (phase 3). */
function propose(
  step: ZabStepContext,
  role: LeadingRole,
  client: NodeId,
  writes: readonly ClientRequest[],
): void {
  if (writes.length === 0) return;
  const { history } = step.state;
  recordPendingWrites(role, client, writes, lastIndex(history) + 1);
  const transactions: Transaction[] = [];
  let last = lastZxid(history);
  for (const { body } of writes) {
    last = nextZxid(last, role.epoch);
    transactions.push({ zxid: last, command: body });
    recordProposedSequence(role, body);
  }
  appendTransactions(step, transactions);
  for (const [node, follower] of Object.entries(role.followers))
    replicateToFollower(step, role, node, follower);
  advanceCommit(step, role);
}
