import { signal } from '@preact/signals';
import type { GroupPlan } from '../../api/plan-groups.js';
import { eligibleTabs, nextVoters, suggestVoters } from '../model/voters.js';
import type { Screen } from '../screen.js';
import { groupChoice } from './group-choice.js';
import { chosenProtocol } from './protocol-choice.js';

/** The voters that the host has chosen, or null to use the suggested ones. */
const chosen = signal<readonly string[] | null>(null);

export type VoterChoice = {
  readonly voters: readonly string[];
  /** The groups being planned, or null for a single cluster or during a run. */
  readonly plan: GroupPlan | null;
  readonly isSuggested: boolean;
  /** An equally large set of other tabs to vote in the next run, or null if every tab already votes. */
  readonly next: readonly string[] | null;
};

/** Returns the voters of the current run, or those selected for the next run. */
export function voterChoice(screen: Screen): VoterChoice {
  const present = eligibleTabs(screen.tabs).map((tab) => tab.id);
  const picked =
    chosen.value?.filter((id) => present.includes(id)) ?? suggestVoters(screen.tabs, chosenProtocol(screen));
  const plan = screen.isRunActive || !screen.canControlCluster ? null : groupChoice.plan(screen.tabs);
  const voters = screen.isRunActive ? runningVoters(screen) : (plan?.groups.flat() ?? picked);
  return { voters, plan, isSuggested: chosen.value === null, next: nextVoters(screen.tabs, voters) };
}

/** Sets the voters for the next run. Pass null to use the suggested ones. */
export function chooseVoters(voters: readonly string[] | null): void {
  chosen.value = voters;
}

/** Returns the voters of the current run, or of all running groups. */
function runningVoters({ groups, app }: Screen): readonly string[] {
  return groups.length === 0 ? app.status.value.voters : groups.flatMap((group) => group.voters);
}
