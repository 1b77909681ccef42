import { signal } from '@preact/signals';
import type { TabGroupAssignment } from '../../api/plan-groups.js';
import { canControl, isRunActive } from '../../cluster/cluster.js';
import { getEligibleVoterTabs } from '../../model/membership/tabs.js';
import { rotateVoters, suggestVoters } from '../../model/membership/voters.js';
import type { Stores } from '../../stores/index.js';
import { getGroups, getTabs } from '../../stores/room.js';
import { groupChoice } from './group-choice.js';
import { getChosenProtocol } from './protocol-choice.js';

/** The voters that the host has chosen, or null to use the suggested ones. */
const chosen = signal<readonly string[] | null>(null);

export type VoterChoice = {
  readonly voters: readonly string[];
  /** The planned division of the tabs into groups, or null for a single cluster or during a run. */
  readonly plan: TabGroupAssignment | null;
  readonly isSuggested: boolean;
  /**
   * The voters to use in the next run so that other tabs get a turn. It has the same size as the current set.
   * Null if every tab is already a voter.
   */
  readonly next: readonly string[] | null;
};

/** Returns the voters of the current run, or those selected for the next run. */
export function getVoterChoice(stores: Stores<'cluster' | 'room' | 'roster'>): VoterChoice {
  const { cluster, room, roster } = stores;
  const present = getEligibleVoterTabs(roster.tabs).map((tab) => tab.id);
  const picked =
    chosen.value?.filter((id) => present.includes(id)) ?? suggestVoters(roster.tabs, getChosenProtocol(room));
  const plan = isRunActive(cluster) || !canControl(cluster) ? null : groupChoice.plan(getTabs(room));
  const voters = isRunActive(cluster) ? runningVoters(stores) : (plan?.groups.flat() ?? picked);
  return { voters, plan, isSuggested: chosen.value === null, next: rotateVoters(roster.tabs, voters) };
}

/** Sets the voters for the next run. Pass null to use the suggested ones. */
export function chooseVoters(voters: readonly string[] | null): void {
  chosen.value = voters;
}

/** Returns the voters of the current run, or of all running groups. */
function runningVoters({ cluster, room }: Stores<'cluster' | 'room'>): readonly string[] {
  const groups = getGroups(room);
  return groups.length === 0 ? cluster.status.value.voters : groups.flatMap((group) => group.voters);
}
