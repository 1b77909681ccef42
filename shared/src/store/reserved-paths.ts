import type { NodeId } from '../core/index.js';
import { chatPath } from './chat.js';
import type { Command } from './command.js';

/**
 * Returns whether a path is in the chat. The screens count and attribute those entries, so the store restricts
 * who may write them. Every other path is open to every client, as in ZooKeeper without ACLs.
 */
export function isReservedPath(path: string): boolean {
  return path.startsWith(`${chatPath}/`);
}

/** Returns why `client` may not make this change, or null if it may. */
export function checkWritePermission(command: Command, client: NodeId): string | null {
  const { op, path } = command;
  if (!isReservedPath(path)) return null;
  const isSequential = op === 'create' && command.sequential === true;
  const own = `${chatPath}/${client}`;
  return path === own && !isSequential ? null : `below ${chatPath}, this tab may only write ${own}`;
}
