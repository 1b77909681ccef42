import { isReached } from './link-path.js';
import type { TabInfo } from './types.js';

/** Maximum number of groups that can run at the same time. */
export const groupsMax = 12;

/**
 * An assignment of tabs to groups, plus the tabs that only observe. Each list follows the order of the room's
 * tabs.
 */
export type GroupPlan = {
  readonly groups: readonly (readonly string[])[];
  readonly rest: readonly string[];
};

/**
 * Divides the present tabs into as many full groups of `size` as possible. The remaining tabs become
 * observers: first hidden or unreachable tabs, then the host, then the tabs that joined last.
 */
export function planGroups(tabs: readonly TabInfo[], size: number): GroupPlan {
  const able = tabs.filter((tab) => !tab.watching && tab.presence === 'here');
  const count = Math.min(groupsMax, Math.floor(able.length / size));
  const best = [...able].sort((a, b) => hindrance(a) - hindrance(b)).slice(0, count * size);
  const members = able.filter((tab) => best.includes(tab)).map((tab) => tab.id);
  return {
    groups: Array.from({ length: count }, (_, i) => members.slice(i * size, (i + 1) * size)),
    rest: able.filter((tab) => !best.includes(tab)).map((tab) => tab.id),
  };
}

function hindrance(tab: TabInfo): number {
  if (tab.hidden || !isReached(tab)) return 2;
  return tab.host ? 1 : 0;
}

/**
 * Returns a plan with one tab moved to the group at index `group`, or to the observers if `group` is null. An
 * index one past the last group creates a new group.
 */
export function moveTo(plan: GroupPlan, node: string, group: number | null): GroupPlan {
  const without = plan.groups.map((members) => members.filter((id) => id !== node));
  const rest = plan.rest.filter((id) => id !== node);
  if (group === null) return { groups: without, rest: [...rest, node] };
  if (group === without.length) return { groups: [...without, [node]], rest };
  return { groups: without.map((members, i) => (i === group ? [...members, node] : members)), rest };
}
