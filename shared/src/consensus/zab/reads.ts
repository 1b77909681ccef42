import { type Index, majority } from '../../core/index.js';
import { type ClientRequests, type PendingRead, respondWithRetry } from '../client/index.js';
import { completeReadRound, queryStoreForReads, startReadRound } from '../log/index.js';
import { sendPing } from './replication.js';
import type { LeadingRole } from './state.js';
import type { ZabStepContext } from './step.js';

/**
 * Queues linearizable reads. Each waits until a quorum acknowledges a round of pings that started after it
 * arrived, like a strict version of ZooKeeper's `sync`.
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
 * Serves reads from the local store, even on a partitioned server. If the client has already seen a later
 * index, it is asked to retry at the leader.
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
  completeReadRound(step, role);
  startReadPingRound(step, role);
}
