import { signal } from '@preact/signals';
import { divideTabsIntoGroups, moveTabToGroup, type TabGroupAssignment } from '../../api/plan-groups.js';
import type { TabInfo } from '../../api/types.js';
import { canControl, isRunActive } from '../../cluster/cluster.js';
import { getEligibleVoterTabs } from '../../model/membership/tabs.js';
import { findVoterSelectionProblem } from '../../model/membership/voters.js';
import type { Stores } from '../../stores/index.js';
import { getTabs } from '../../stores/room.js';

/** The group sizes that the host can choose. */
export const groupSizes = [3, 4, 5, 7] as const;
export type GroupSize = (typeof groupSizes)[number];

/** The chosen group size, or null for a single cluster of the whole room. */
const size = signal<GroupSize | null>(null);
/** The groups that the host has edited manually, or null to use the suggested ones. */
const manualPlan = signal<TabGroupAssignment | null>(null);

/** The host's choice of groups in the lobby. It lasts until the page is reloaded. */
export const groupChoice = {
  get size(): GroupSize | null {
    return size.value;
  },
  get isManual(): boolean {
    return manualPlan.value !== null;
  },
  /** Returns the planned groups for the given tabs, or null for a single cluster. */
  plan(tabs: readonly TabInfo[]): TabGroupAssignment | null {
    if (size.value === null) return null;
    return manualPlan.value === null
      ? divideTabsIntoGroups(tabs, size.value)
      : restrictToPresentTabs(manualPlan.value, tabs);
  },
  choose(next: GroupSize | null): void {
    size.value = next;
    manualPlan.value = null;
  },
  /**
   * Moves a tab to the group with this index, which may be a new one, or to the spectators if `group` is
   * null.
   */
  move(plan: TabGroupAssignment, node: string, group: number | null): void {
    const { groups, observers } = moveTabToGroup(plan, node, group);
    manualPlan.value = { groups: groups.filter((members) => members.length > 0), observers };
  },
  suggest(): void {
    manualPlan.value = null;
  },
};

/** Updates a manual plan for the current tabs: absent tabs are removed and new tabs become spectators. */
function restrictToPresentTabs({ groups }: TabGroupAssignment, tabs: readonly TabInfo[]): TabGroupAssignment {
  const here = getEligibleVoterTabs(tabs).map((tab) => tab.id);
  const present = groups.map((members) => members.filter((id) => here.includes(id)));
  const taken = new Set(present.flat());
  return {
    groups: present.filter((members) => members.length > 0),
    observers: here.filter((id) => !taken.has(id)),
  };
}

/**
 * Returns the first group that cannot start and the reason, or null if all can. The reason is `none` if there
 * are no groups.
 */
export function findGroupPlanProblem(
  { groups }: TabGroupAssignment,
  protocol: string,
): { readonly why: 'none' | 'few' | 'many'; readonly group: number } | null {
  if (groups.length === 0) return { why: 'none', group: 0 };
  for (const [i, members] of groups.entries()) {
    const why = findVoterSelectionProblem(members, protocol);
    if (why !== null) return { why, group: i + 1 };
  }
  return null;
}

/** Returns the groups that this tab plans to start, or null if it plans a single cluster or a run is active. */
export function getGroupPlan({ cluster, room }: Stores<'cluster' | 'room'>): TabGroupAssignment | null {
  return isRunActive(cluster) || !canControl(cluster) ? null : groupChoice.plan(getTabs(room));
}
