import type { NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import { requestErrorMessages } from '../../api/request-errors.js';
import type { RunEntry } from '../document/document.js';
import type { Room } from '../room.js';

/**
 * How long to wait for a cluster to elect a leader, in real ms. It is the same as the timeout of a client
 * request.
 */
const leaderTimeoutMs = 60_000;

/**
 * Resolves to the leader of a cluster, waiting for an election if necessary. A tab outside the cluster uses
 * it to find where to send a membership change or leadership transfer.
 */
export function waitForLeader(room: Room, run: RunEntry, leader: () => NodeId | null): Promise<NodeId> {
  return new Promise((resolve, reject) => {
    if (!run.servers.some((node) => room.isUp(node)))
      return reject(new QuorateError('unreachable', 'No member of that group is present.'));
    const found = leader();
    if (found !== null) return resolve(found);
    const stopListening = room.trace.summaries.on(() => {
      const elected = leader();
      if (elected === null) return;
      stopListening();
      stopWaiting();
      resolve(elected);
    });
    const stopWaiting = room.page.scheduler.after(leaderTimeoutMs, () => {
      stopListening();
      reject(new QuorateError('timeout', requestErrorMessages.timeout));
    });
  });
}
