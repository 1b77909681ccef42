import type { NodeId } from '../core/index.js';
import { chatPath } from './chat.js';
import type { Command } from './command.js';

/*
 * The screens count and attribute the entries below these paths, so the store restricts who may write them. Every other path is open to
 * every client, as in ZooKeeper without ACLs.
 */

/**
 * The paths of the attendance list and the lock queue. A client has at most one entry in each, created with
 * `queueEntryPrefix`.
 */
export const queuePaths = { attendance: '/here', lock: '/mutex' } as const;

/** Returns the path to which a sequential `create` appends its number in order to join a queue. */
export function queueEntryPrefix(queue: string): string {
  return `${queue}/n-`;
}

/** Returns the reserved queue that contains this path, if any. */
export function queueOf(path: string): string | undefined {
  return Object.values(queuePaths).find((queue) => path.startsWith(`${queue}/`));
}

/** Returns why `client` may not make this change, or null if it may. `owner` is the client that owns the entry at the path, if any. */
export function checkWritePermission(command: Command, client: NodeId, owner: NodeId | null): string | null {
  const { op, path } = command;
  const isSequential = op === 'create' && command.sequential === true;
  if (path.startsWith(`${chatPath}/`)) {
    const own = `${chatPath}/${client}`;
    return path === own && !isSequential ? null : `below ${chatPath}, this tab may only write ${own}`;
  }
  const queue = queueOf(path);
  if (queue === undefined) return null;
  if (op === 'delete') return owner === null || owner === client ? null : `${path} belongs to another tab`;
  const prefix = queueEntryPrefix(queue);
  const isJoining = isSequential && command.ephemeral === true && path === prefix;
  return isJoining ? null : `to join ${queue}, create ${prefix} as an ephemeral, sequential entry`;
}
