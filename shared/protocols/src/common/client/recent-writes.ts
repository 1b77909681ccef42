import { decodeLogCommand } from '../../commands/index.js';
import type { NodeId } from '../../core/index.js';
import type { ClientRequest } from './messages.js';

/** A write that this leader has appended. The leader answers a retry of it without appending it again. */
export type RecentWrite = {
  readonly client: NodeId;
  readonly request: number;
  /** The session and sequence number. Unlike `request`, they are unique even if the client has lost its disk. */
  readonly command: string;
  /** The store's answer, or null until the entry has been applied. */
  result: Uint8Array | null;
};

/**
 * Maximum number of writes that a leader records, which is one for each tab of a full room. A retry of an older write
 * is appended, and the store skips it.
 */
export const maxRecentWrites = 256;

function identifyCommand(body: Uint8Array): string | null {
  const command = decodeLogCommand(body);
  return command && `${command.session}/${command.sequence}`;
}

export function recordRecentWrites(
  recent: RecentWrite[],
  client: NodeId,
  writes: readonly ClientRequest[],
): void {
  for (const { request, body } of writes) {
    const command = identifyCommand(body);
    if (command !== null) recent.push({ client, request, command, result: null });
    if (recent.length > maxRecentWrites) recent.shift();
  }
}

export function findRecentWrite(
  recent: readonly RecentWrite[],
  client: NodeId,
  request: number,
): RecentWrite | undefined {
  return recent.findLast((write) => write.client === client && write.request === request);
}

/** Returns the original result if the request is a retry of an applied write, and otherwise null. */
export function findRecentResult(
  recent: readonly RecentWrite[],
  client: NodeId,
  { request, mode, body }: ClientRequest,
): Uint8Array | null {
  const write = mode === 'read' ? undefined : findRecentWrite(recent, client, request);
  return write !== undefined && write.command === identifyCommand(body) ? write.result : null;
}
