import { isTabReachable } from './link-path.js';
import type { TabInfo } from './types.js';

/** Maximum number of groups that can run at the same time. */
export const maxGroups = 12;

/**
 * An assignment of tabs to groups, plus the tabs that only observe. Each list follows the order of the room's
 * tabs.
 */
export type TabGroupAssignment = {
  readonly groups: readonly (readonly string[])[];
  readonly observers: readonly string[];
};

/**
 * Divides the tabs into as many groups of exactly `size` as possible. Leftover tabs only observe. Hidden or
 * unreachable tabs are left out first, then the host, then the tabs that joined last.
 */
export function divideTabsIntoGroups(tabs: readonly TabInfo[], size: number): TabGroupAssignment {
  const eligible = tabs.filter((tab) => !tab.watching && tab.presence === 'here');
  const count = Math.min(maxGroups, Math.floor(eligible.length / size));
  const best = [...eligible].sort((a, b) => exclusionRank(a) - exclusionRank(b)).slice(0, count * size);
  const members = eligible.filter((tab) => best.includes(tab)).map((tab) => tab.id);
  return {
    groups: Array.from({ length: count }, (_, i) => members.slice(i * size, (i + 1) * size)),
    observers: eligible.filter((tab) => !best.includes(tab)).map((tab) => tab.id),
  };
}

function exclusionRank(tab: TabInfo): number {
  if (tab.hidden || !isTabReachable(tab)) return 2;
  return tab.host ? 1 : 0;
}

/**
 * Returns a plan with one tab moved to the group at index `group`, or to the observers if `group` is null. An
 * index one past the last group creates a new group.
 */
export function moveTabToGroup(
  plan: TabGroupAssignment,
  node: string,
  group: number | null,
): TabGroupAssignment {
  const without = plan.groups.map((members) => members.filter((id) => id !== node));
  const observers = plan.observers.filter((id) => id !== node);
  if (group === null) return { groups: without, observers: [...observers, node] };
  if (group === without.length) return { groups: [...without, [node]], observers };
  return { groups: without.map((members, i) => (i === group ? [...members, node] : members)), observers };
}
