import { batchOverheadBytes, encodeBatch, maxCommandsPerBatch } from '../../commands/index.js';
import type { ClientState, PendingClientRequest } from './client-state.js';

/** Minimum number of waiting commands that form batches. Fewer gain little, and read better as separate entries. */
const minBacklog = 8;

/**
 * Replaces consecutive unsent writes with batches, each of which is one request and one log entry. Call it just before
 * sending, so that no command waits for others. A request that was sent never changes, because its retries must be
 * duplicates.
 */
export function batchWaitingCommands({ requests, options }: ClientState): void {
  if (requests.length < minBacklog || requests.filter(canJoinBatch).length < minBacklog) return;
  const groups = groupRequests(requests, options.commandBytesMax - batchOverheadBytes.header);
  requests.splice(0, requests.length, ...groups.map(mergeRequests));
}

function canJoinBatch({ mayBatch, attempts }: PendingClientRequest): boolean {
  return mayBatch && attempts === 0;
}

type Group = [PendingClientRequest, ...PendingClientRequest[]];

/** Splits the requests into batches and single requests, and preserves the order of the writes. */
function groupRequests(requests: readonly PendingClientRequest[], maxBytes: number): Group[] {
  const groups: Group[] = [];
  let open: Group | null = null;
  let bytes = 0;
  for (const request of requests) {
    if (!canJoinBatch(request)) {
      groups.push([request]);
      if (request.mode === 'write') open = null;
      continue;
    }
    const size = request.operation.length + batchOverheadBytes.perCommand;
    if (open !== null && open.length < maxCommandsPerBatch && bytes + size <= maxBytes) {
      open.push(request);
      bytes += size;
    } else {
      open = [request];
      groups.push(open);
      bytes = size;
    }
  }
  return groups;
}

function mergeRequests(group: Group): PendingClientRequest {
  if (group.length === 1) return group[0];
  return {
    ...group[0],
    operation: encodeBatch(group.map(({ operation }) => operation)),
    mayBatch: false,
    batchedRequests: group.flatMap(({ request }) => request ?? []),
    // No command times out early because of an older one.
    deadlineAt: Math.max(...group.map(({ deadlineAt }) => deadlineAt)),
  };
}
