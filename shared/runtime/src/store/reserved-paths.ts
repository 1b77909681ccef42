import { chatPath } from '@quorate/protocols/commands';
import type { NodeId } from '@quorate/protocols/core';

/**
 * Returns whether a path is in the chat. The screens count and attribute those entries, so the store restricts
 * who may write them. Every other path is open to every client, as in ZooKeeper without ACLs.
 */
export function isReservedPath(path: string): boolean {
  return path.startsWith(`${chatPath}/`);
}

/** Returns why `client` may not write `path`, or null if it may. */
export function checkWritePermission(path: string, client: NodeId): string | null {
  if (!isReservedPath(path)) return null;
  const own = `${chatPath}/${client}`;
  return path === own ? null : `below ${chatPath}, this tab may only write ${own}`;
}
