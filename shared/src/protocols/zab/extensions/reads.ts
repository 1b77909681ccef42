import { type Index, majority } from '../../../core/index.js';
import { type ClientRequests, type PendingRead, respondWithRetry } from '../../common/client/index.js';
import { completeReadIndexRound, queryStoreForReads, startReadRound } from '../../common/log/index.js';
import { sendPing } from '../replication.js';
import type { LeadingRole } from '../state.js';
import type { ZabStepContext } from '../step.js';

/**
 * Queues reads until the leader has confirmed that it is still the leader, which makes them linearizable. A
 * quorum must acknowledge a ping that was sent after the read arrived.
 */
export function queueLinearizableReads(
  step: ZabStepContext,
  role: LeadingRole,
  reads: readonly PendingRead[],
): void {
  role.waiting.push(...reads);
  startReadPingRound(step, role);
}

/**
 * Serves reads from this server's own copy of the data, which may be stale. If the client has already seen a
 * later log index (`seen`), it is asked to retry at the leader.
 */
export function readLocally(step: ZabStepContext, seen: Index, { client, requests }: ClientRequests): void {
  const { state } = step;
  const { appliedIndex } = state;
  if (appliedIndex < seen) return respondWithRetry(step, client, requests);
  const reads = requests.map(({ request, body: operation }) => ({ client, request, operation }));
  queryStoreForReads(step, state, reads, appliedIndex);
}

export function startReadPingRound(step: ZabStepContext, role: LeadingRole): void {
  if (!startReadRound(role, step.state.commitIndex)) return;
  for (const [node, follower] of Object.entries(role.followers)) {
    if (follower.last !== null) sendPing(step, role, node, follower);
  }
  confirmReadPingRound(step, role);
}

export function confirmReadPingRound(step: ZabStepContext, role: LeadingRole): void {
  const answered = Object.values(role.followers).filter(
    ({ follows, round }) => follows && round >= role.readRound,
  );
  if (answered.length + 1 < majority(step.state.voters.length)) return;
  completeReadIndexRound(step, role);
  startReadPingRound(step, role);
}
