import { signal } from '@preact/signals';
import type { NodeId } from '@quorate/protocols/core';
import { isTabResponding } from '../../api/availability.js';
import type { NodeInfo } from '../../api/types.js';
import { spareNames } from '../../room/index.js';
import { isMobileDevice } from '../../ui/platform/device.js';
import { formatRoute } from '../../ui/platform/routes.js';
import type { Action } from '../../workbench/actions/action.js';
import { getInvitation } from '../lobby/invite/invite.js';
import { sparesText } from './text.js';

/** The spare for which this page last opened a tab. The room has no sign of the move until that tab has joined. */
export const lastOpenedSpare = signal<NodeId | null>(null);

/** The new tab takes over the node with its key and its disk, so the others see a restart. A phone would suspend this tab. */
export function openSpareInTab(tab: NodeInfo | undefined): Action {
  return {
    label: () => sparesText.value.moveNamed(tab?.name ?? ''),
    isAvailable: ({ roster }) =>
      !isMobileDevice() &&
      tab?.holder !== undefined &&
      tab.holder === roster.self?.id &&
      !(tab.hasOwnTab && isTabResponding(tab)),
    perform: ({ room }) => {
      // The displayed name has a suffix if a person has the same one.
      const name = spareNames.find((each) => tab?.name.startsWith(each)) ?? '';
      const url = formatRoute('join', { ...getInvitation(room), name, holder: tab?.holder ?? null });
      lastOpenedSpare.value = tab?.id ?? null;
      // Without an opener, the tab gets a process of its own.
      window.open(url, '_blank', 'noopener');
    },
  };
}

/** Reopens a holder's tab from the tab of one of its spares, which is in the same browser. */
export function reopenHolder(holder: Pick<NodeInfo, 'id' | 'name'>): Pick<Action, 'perform'> {
  return {
    perform: async ({ connection, room }) => {
      // The holder may have been renamed since its identity was stored.
      const stored = (await connection?.storedIdentities())?.find(({ nodeId }) => nodeId === holder.id);
      const url = formatRoute('join', { ...getInvitation(room), name: stored?.name ?? holder.name });
      window.open(url, '_blank', 'noopener');
    },
  };
}
