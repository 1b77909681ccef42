import type { MemberInfo } from '../../api/types.js';
import { checkDocumentChangePermission } from '../changes/permissions.js';
import { getCurrentKey } from '../document/replaced-keys.js';
import { findSpare, listSpares } from '../document/spares.js';
import type { Room } from '../room.js';

function isRemovable({ roomVersion, self, admission: { policy } }: Room, node: string): boolean {
  if (!policy.coHostList.coHosts.includes(node)) return node !== policy.host;
  return (
    roomVersion?.document.groupWork?.includesHost === true &&
    checkDocumentChangePermission(roomVersion, self, { kind: 'dismiss', node }) === null
  );
}

function findConfirmer({ document }: Room, node: string): string | null {
  const confirmer = document?.replaced.findLast(({ by }) => by === node)?.confirmedBy;
  return confirmer === undefined ? null : getCurrentKey(document, confirmer);
}

export function listMembers(room: Room): MemberInfo[] {
  const names = new Map(room.info().tabs.map(({ id, name }) => [id, name]));
  return room.admitted
    .list()
    .filter(({ nodeId }) => !findSpare(room.document, nodeId))
    .map(({ nodeId: id, name, watch, admittedMs }) => ({
      id,
      name: names.get(id) ?? name,
      watching: watch,
      admittedMs: admittedMs === 0 ? null : admittedMs,
      connected: room.reachability.isPresent(id),
      removable: isRemovable(room, id),
      spares: listSpares(room.document, [id]).filter(({ node }) => room.reachability.isPresent(node)).length,
      confirmedBy: findConfirmer(room, id),
    }));
}
