import { QuorateError } from '../../api/error.js';
import type { MembersApi, TabInfo } from '../../api/types.js';
import { checkDisplayName, normalizeNameForComparison } from '../members/tabs/names.js';
import type { Room } from '../room.js';
import type { DocumentChange } from '../state/changes/changes.js';
import { getCurrentKey } from '../state/document/replaced-keys.js';
import { changeRoomDocument } from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** Implements the commands of `window.quorate.members`. */
export function createMembersApi(preconditions: RoomApiPreconditions): Omit<MembersApi, 'list' | 'waiting'> {
  const change = (given: DocumentChange) => changeRoomDocument(preconditions.requireRoom(), given);
  const requireSigner = (): Room => preconditions.requireSigner();
  const listAdmitted = () => requireSigner().admitted.listIds();
  return {
    lock: async () => change({ kind: 'lock', admitted: listAdmitted() }),
    unlock: async () => change({ kind: 'unlock' }),
    appoint: async (node) => {
      const { tabs } = preconditions.requireRoom().info();
      if (tabs.some((tab) => tab.id === node && tab.watching))
        throw new QuorateError('watching', 'A watch-only page cannot be a co-host.');
      await change({ kind: 'appoint', node: preconditions.requireTab(node) });
    },
    dismiss: async (node) =>
      change({ kind: 'dismiss', node: preconditions.requireTab(node), admitted: listAdmitted() }),
    rename: async (node, given) => {
      const name = checkDisplayName(given);
      assertNameIsFree(preconditions.requireRoom().info().tabs, node, name);
      await change({ kind: 'rename', node: preconditions.requireTab(node), name });
    },
    remove: async (given) => {
      const known = new Set(
        requireSigner()
          .admitted.list()
          .map(({ nodeId }) => nodeId),
      );
      const nodes = [given]
        .flat()
        // The student may have changed keys since the teacher selected them.
        .map((node) => getCurrentKey(requireSigner().document, node))
        .map((node) => (known.has(node) ? node : preconditions.requireTab(node)));
      const { document, admission } = requireSigner();
      // Without a teacher, every member is a co-host.
      const coHosts = document?.groupWork?.includesHost ? admission.policy.coHostList.coHosts : [];
      const dismissed = coHosts.filter((id) => nodes.includes(id));
      for (const node of dismissed) await change({ kind: 'dismiss', node, admitted: listAdmitted() });
      // A co-host could have recorded a second key as someone else's spare, which no list of members shows.
      const spares = dismissed.length > 0 ? listIdleSpares(requireSigner()) : [];
      await change({ kind: 'remove', nodes: [...spares, ...nodes], admitted: listAdmitted() });
    },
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

function listIdleSpares({ document, run }: Room): string[] {
  const others = [...(document?.removed ?? []), ...(run?.servers ?? [])];
  return document?.spares.map(({ node }) => node).filter((node) => !others.includes(node)) ?? [];
}

/** Throws `name-taken` if a participant other than `node` already has this name. */
function assertNameIsFree(tabs: readonly TabInfo[], node: string, name: string): void {
  const others = tabs.filter((tab) => tab.id !== node && !tab.watching && tab.presence !== 'left');
  if (others.some((tab) => normalizeNameForComparison(tab.name) === normalizeNameForComparison(name)))
    throw new QuorateError('name-taken', `Another node is already called ${name}. Choose a different name.`);
}
