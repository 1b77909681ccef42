import { isTabResponding } from '../../api/availability.js';
import { listExampleNames } from '../../cluster/state/membership/example-names.js';
import { openExtraTab } from '../../ui/platform/extra-tabs.js';
import { formatRoute } from '../../ui/platform/routes.js';
import type { Action } from '../../workbench/actions/action.js';
import { getInvitation } from './invite/invite.js';
import { lobbyText } from './text.js';

/** Returns the action that opens `count` more tabs in this browser, which join under unused example names. */
export function openTabs(count: number): Action {
  return {
    label: () => lobbyText.value.openTabs(count),
    title: () => lobbyText.value.openTabsTitle,
    perform: ({ room, roster, commands }) => {
      const taken = roster.tabs.filter(isTabResponding).map(({ name }) => name);
      const opened = listExampleNames(taken.length + count)
        .filter((name) => !taken.includes(name))
        .slice(0, count)
        .map((name) => openExtraTab(formatRoute('join', { ...getInvitation(room), name })));
      if (opened.includes(false)) commands.actionError.value = lobbyText.peek().blocked;
    },
  };
}
