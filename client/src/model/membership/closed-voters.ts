import type { ClusterStatus, NodeInfo } from '../../api/types.js';

function membersOf({ voters, incoming, learners }: ClusterStatus): ReadonlySet<string> {
  return new Set([...voters, ...incoming, ...learners]);
}

/** Returns the run's members whose tabs are closed. They cannot be restarted remotely. */
export function findVotersWithClosedTabs(
  status: ClusterStatus,
  tabs: readonly NodeInfo[],
): readonly NodeInfo[] {
  const members = membersOf(status);
  return tabs.filter((tab) => tab.presence === 'crashed' && members.has(tab.id));
}
