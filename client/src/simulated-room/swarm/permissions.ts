import type { NodeId } from '@quorate/shared/core';
import type { RoomVersion } from '../../room/index.js';

/**
 * The permission level that an action requires: none, control of one's own node, control of the experiment,
 * co-host or host.
 */
export type RequiredPermission = 'anybody' | 'own-node' | 'lab' | 'co-host' | 'host';

/**
 * Whether a room document version grants a tab the given permission. This test oracle follows
 * `room/document/README.md` and is independent of the production code. If `version` is null, a tab controls
 * only its own node.
 */
export function isPermitted(
  version: RoomVersion | null,
  by: NodeId,
  permission: RequiredPermission,
): boolean {
  if (version === null) return permission === 'anybody' || permission === 'own-node';
  const { host, students, removed } = version.document;
  const isCoHost = version.charter.coHosts.includes(by);
  if (by === host || permission === 'anybody') return true;
  if (permission === 'own-node') return isCoHost || students !== 'nothing';
  if (removed.includes(by)) return false;
  return isCoHost ? permission !== 'host' : permission === 'lab' && students === 'everything';
}
