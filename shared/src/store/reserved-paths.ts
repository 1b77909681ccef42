import type { NodeId } from '../core/index.js';
import { chatPath } from './chat.js';
import type { Command } from './command.js';

/*
 * The screens count and attribute the entries below these paths, so the store restricts who may write them. Every other path is open to
 * every client, as in ZooKeeper without ACLs.
 */

/**
 * The store paths of two built-in queues: the list of clients that are present, and the clients waiting for a
 * lock. A client has at most one entry in each.
 */
export const reservedQueuePaths = { attendance: '/here', lock: '/mutex' } as const;

/**
 * Returns the path that a client passes to a sequential `create` in order to join `queue`. The store appends
 * a sequence number to it.
 */
export function getQueueEntryPrefix(queue: string): string {
  return `${queue}/n-`;
}

/** Returns the path of the built-in queue (attendance or lock) that contains this path, if any. */
export function findReservedQueue(path: string): string | undefined {
  return Object.values(reservedQueuePaths).find((queue) => path.startsWith(`${queue}/`));
}

const reservedPrefixes = [chatPath, ...Object.values(reservedQueuePaths)].map((path) => `${path}/`);

/** Returns whether a path is in the chat or in a built-in queue. */
export function isReservedPath(path: string): boolean {
  return reservedPrefixes.some((prefix) => path.startsWith(prefix));
}

/**
 * Returns why `client` may not make this change, or null if it may. `owner` is the client that owns the entry
 * at the path, if any.
 */
export function checkWritePermission(command: Command, client: NodeId, owner: NodeId | null): string | null {
  const { op, path } = command;
  const isSequential = op === 'create' && command.sequential === true;
  if (path.startsWith(`${chatPath}/`)) {
    const own = `${chatPath}/${client}`;
    return path === own && !isSequential ? null : `below ${chatPath}, this tab may only write ${own}`;
  }
  const queue = findReservedQueue(path);
  if (queue === undefined) return null;
  if (op === 'delete') return owner === null || owner === client ? null : `${path} belongs to another tab`;
  const prefix = getQueueEntryPrefix(queue);
  const isJoining = isSequential && command.ephemeral === true && path === prefix;
  return isJoining ? null : `to join ${queue}, create ${prefix} as an ephemeral, sequential entry`;
}
