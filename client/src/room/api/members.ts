import { QuorateError } from '../../api/error.js';
import type { MemberInfo, MembersApi } from '../../api/types.js';
import type { DocumentChange } from '../document/changes.js';
import { findSpare, listSpares } from '../document/groups/spares.js';
import { checkDocumentChangePermission, createPermissionDeniedError } from '../document/permissions.js';
import { getCurrentKey } from '../document/replaced-keys.js';
import type { Room } from '../room.js';
import { changeRoomDocument } from './async-commands.js';
import { assertNameIsFree, checkDisplayName } from './checks.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** Implements `window.quorate.members`. */
export function createMembersApi(preconditions: RoomApiPreconditions): MembersApi {
  const change = (given: DocumentChange) => changeRoomDocument(preconditions.requireRoom(), given);
  const requireSigner = (): Room => {
    const room = preconditions.requireRoom();
    if (!room.isSigner) throw createPermissionDeniedError();
    return room;
  };
  const listHolders = () => requireSigner().holders.listIds();
  return {
    list: () => listMembers(requireSigner()),
    lock: async () => change({ kind: 'lock', holders: listHolders() }),
    unlock: async () => change({ kind: 'unlock' }),
    appoint: async (node) => {
      const { tabs } = preconditions.requireRoom().info();
      if (tabs.some((tab) => tab.id === node && tab.watching))
        throw new QuorateError('watching', 'A watch-only page cannot be a co-host.');
      await change({ kind: 'appoint', node: preconditions.requireTab(node) });
    },
    dismiss: async (node) =>
      change({ kind: 'dismiss', node: preconditions.requireTab(node), holders: listHolders() }),
    rename: async (node, given) => {
      const name = checkDisplayName(given);
      assertNameIsFree(preconditions.requireRoom().info().tabs, node, name);
      await change({ kind: 'rename', node: preconditions.requireTab(node), name });
    },
    remove: async (given) => {
      const known = new Set(
        requireSigner()
          .holders.list()
          .map(({ nodeId }) => nodeId),
      );
      const nodes = [given]
        .flat()
        // The student may have changed keys since the teacher selected them.
        .map((node) => getCurrentKey(requireSigner().document, node))
        .map((node) => (known.has(node) ? node : preconditions.requireTab(node)));
      const { document, admission } = requireSigner();
      // Without a teacher, every member is a co-host.
      const coHosts = document?.groupWork?.includesHost ? admission.policy.charter.coHosts : [];
      const dismissed = coHosts.filter((id) => nodes.includes(id));
      for (const node of dismissed) await change({ kind: 'dismiss', node, holders: listHolders() });
      // A co-host could have recorded a second key as someone else's spare, which no list of members shows.
      const spares = dismissed.length > 0 ? listIdleSpares(requireSigner()) : [];
      await change({ kind: 'remove', nodes: [...spares, ...nodes], holders: listHolders() });
    },
    waiting: () =>
      requireSigner()
        .waiting.list()
        .map(({ nodeId: id, name, watch }) => ({ id, name, watching: watch })),
    admit: async (node) => {
      if (
        !requireSigner()
          .waiting.list()
          .some(({ nodeId }) => nodeId === node)
      )
        throw new QuorateError('unknown-node', `No tab ${String(node)} is waiting to join this room.`);
      await change({ kind: 'admit', node });
    },
    readmit: async (node) => change({ kind: 'admit', node: preconditions.requireRemovedTab(node) }),
  };
}

function isRemovable({ roomVersion, self, admission: { policy } }: Room, node: string): boolean {
  if (!policy.charter.coHosts.includes(node)) return node !== policy.host;
  return (
    roomVersion?.document.groupWork?.includesHost === true &&
    checkDocumentChangePermission(roomVersion, self, { kind: 'dismiss', node }) === null
  );
}

function findConfirmer({ document }: Room, node: string): string | null {
  const confirmer = document?.replaced.findLast(({ by }) => by === node)?.confirmedBy;
  return confirmer === undefined ? null : getCurrentKey(document, confirmer);
}

function listMembers(room: Room): MemberInfo[] {
  const names = new Map(room.info().tabs.map(({ id, name }) => [id, name]));
  return room.holders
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

function listIdleSpares({ document, run }: Room): string[] {
  const others = [...(document?.removed ?? []), ...(run?.servers ?? [])];
  return document?.spares.map(({ node }) => node).filter((node) => !others.includes(node)) ?? [];
}
