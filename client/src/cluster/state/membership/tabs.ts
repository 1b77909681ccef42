import type { ClusterStatus, NodeInfo } from '../../../api/types.js';

/** Returns the tabs that can become voters: those that are present and are not spectators. */
export function getEligibleVoterTabs<Tab extends NodeInfo>(tabs: readonly Tab[]): readonly Tab[] {
  return tabs.filter((tab) => !tab.watching && tab.presence === 'here');
}

/** Returns the run's members whose tabs are closed. They cannot be restarted remotely. */
export function findVotersWithClosedTabs(
  status: ClusterStatus,
  tabs: readonly NodeInfo[],
): readonly NodeInfo[] {
  const members = new Set([...status.voters, ...status.incoming, ...status.learners]);
  return tabs.filter((tab) => tab.presence === 'crashed' && members.has(tab.id));
}
