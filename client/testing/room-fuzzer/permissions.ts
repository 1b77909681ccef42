import type { NodeId } from '@quorate/protocols/core';
import type { RoomDocumentVersion } from '../../src/room/index.js';

/**
 * The permission level that an action requires: none, control of one's own node, control of the cluster,
 * co-host or host.
 */
export type RequiredPermission = 'none' | 'own-node' | 'control' | 'co-host' | 'host';

/**
 * Whether a room document version grants a tab the given permission. This test oracle follows
 * `docs/room.md` and is independent of the production code. If `version` is null, a tab controls
 * only its own node.
 */
export function isPermitted(
  version: RoomDocumentVersion | null,
  by: NodeId,
  permission: RequiredPermission,
): boolean {
  if (version === null) return permission === 'none' || permission === 'own-node';
  const { host, studentPermissions, removed } = version.document;
  const isCoHost = version.coHostList.coHosts.includes(by);
  if (by === host || permission === 'none') return true;
  if (permission === 'own-node') return isCoHost || studentPermissions !== 'nothing';
  if (removed.includes(by)) return false;
  return isCoHost ? permission !== 'host' : permission === 'control' && studentPermissions === 'everything';
}
