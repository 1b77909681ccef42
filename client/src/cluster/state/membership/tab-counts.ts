import type { NodeInfo } from '../../../api/types.js';

/** A tab's role as shown in the lobby's list. A non-voting tab that is closed or has left has no role. */
export type TabRole = 'votes' | 'watches' | 'none';

export function getTabRole(tab: NodeInfo, voters: readonly string[]): TabRole {
  if (voters.includes(tab.id)) return 'votes';
  return tab.presence === 'here' ? 'watches' : 'none';
}

export type TabCounts = {
  readonly here: number;
  readonly vote: number;
  readonly watch: number;
  readonly closed: number;
};

/** Counts the tabs by presence and role. A tab that has left the room counts only if it is still a voter. */
export function countTabs(tabs: readonly NodeInfo[], voters: readonly string[]): TabCounts {
  const count = (is: (tab: NodeInfo) => boolean): number => tabs.filter(is).length;
  return {
    here: count((tab) => tab.presence === 'here'),
    vote: count((tab) => getTabRole(tab, voters) === 'votes'),
    watch: count((tab) => getTabRole(tab, voters) === 'watches'),
    closed: count((tab) => tab.presence === 'crashed'),
  };
}
