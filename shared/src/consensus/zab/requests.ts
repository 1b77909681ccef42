import type { NodeId } from '../../core/index.js';
import {
  answerRetry,
  type ClientRequest,
  type ClientRequests,
  hopsMax,
  takeRequests,
  track,
} from '../client/index.js';
import { bytesBetween, lastIndex } from '../log/index.js';
import { advance } from './broadcast.js';
import { lastZxid, type Transaction } from './history.js';
import { learners } from './observers.js';
import { addReads, readLocally } from './reads.js';
import { replicateTo } from './replication.js';
import type { LeadingRole } from './state.js';
import { appendAll, type Step, send } from './step.js';
import { nextZxid } from './zxid.js';

/** Maximum total size of a leader's uncommitted transactions, in bytes. */
const outstandingBytesMax = 16 * 1024 * 1024;

/**
 * Handles client requests. Local reads are served on any server. A non-leader forwards other requests, or
 * asks the client to retry.
 */
export function onClientRequests(step: Step, message: ClientRequests): void {
  const { role, leader, self, voters } = step.state;
  const { client, hops, seen, requests } = message;
  if (seen !== undefined && requests.every(({ mode }) => mode === 'read'))
    return readLocally(step, seen, message);
  if (role.name === 'leading' && role.phase === 'broadcast') return take(step, role, client, requests);
  // The leader accepts forwarded requests only from voters.
  const mayPassOn = voters.includes(self) && hops < hopsMax;
  if (leader === null || !mayPassOn) return answerRetry(step, client, requests);
  send(step, leader, { ...message, hops: hops + 1 });
}

function take(step: Step, role: LeadingRole, client: NodeId, requests: readonly ClientRequest[]): void {
  const { history, commitIndex, options } = step.state;
  const { pendingRequestsMax: pendingMax, outstandingMax } = options;
  const last = lastIndex(history);
  const room = {
    pendingMax,
    writes: outstandingMax - (last - commitIndex),
    bytes: outstandingBytesMax - bytesBetween(history, commitIndex, last),
    commitIndex,
  };
  const { writes, reads } = takeRequests(step, role, client, requests, room);
  propose(step, role, client, writes);
  addReads(step, role, reads);
}

/** Assigns the next zxids to the writes, then persists and broadcasts them in parallel (phase 3). */
function propose(step: Step, role: LeadingRole, client: NodeId, writes: readonly ClientRequest[]): void {
  if (writes.length === 0) return;
  const { history } = step.state;
  track(role, client, writes, lastIndex(history) + 1);
  const transactions: Transaction[] = [];
  let last = lastZxid(history);
  for (const { body } of writes) {
    last = nextZxid(last, role.epoch);
    transactions.push({ zxid: last, command: body });
  }
  appendAll(step, transactions);
  for (const [node, follower] of learners(role)) replicateTo(step, role, node, follower);
  advance(step, role);
}
