import { findVoterSetWithoutMajority } from '../../api/majorities.js';
import type { NodeInfo, QuorateApi } from '../../api/types.js';

/**
 * Finds the tabs that appear to be absent voters who have rejoined as new nodes, by matching names. This
 * happens when a browser loses its storage. The result is keyed by the absent voter's id.
 */
export function findRejoinedVoters(
  tabs: readonly NodeInfo[],
  voters: readonly string[],
): ReadonlyMap<string, NodeInfo> {
  const free = tabs.filter(
    ({ id, presence, watching }) => presence === 'here' && !watching && !voters.includes(id),
  );
  const rejoined = new Map<string, NodeInfo>();
  for (const gone of tabs) {
    if (gone.presence === 'here' || !voters.includes(gone.id)) continue;
    const at = free.findIndex((tab) => (tab.chosenName ?? tab.name) === (gone.chosenName ?? gone.name));
    for (const tab of at < 0 ? [] : free.splice(at, 1)) rejoined.set(gone.id, tab);
  }
  return rejoined;
}

/**
 * Replaces absent voters with the new nodes under which they rejoined. If a majority is absent, it first
 * forces the cluster to continue without them, which can lose committed entries.
 */
export async function restoreRejoinedVoters(quorate: QuorateApi, run: string | undefined): Promise<void> {
  const { tabs } = quorate.room();
  const status = quorate.status();
  const rejoined = findRejoinedVoters(tabs, status.voters);
  const isHere = (id: string): boolean => tabs.some((tab) => tab.id === id && tab.presence === 'here');
  const next = status.voters.map((id) => rejoined.get(id)?.id ?? id);
  if (findVoterSetWithoutMajority(status, isHere) === null) return quorate.reconfigure(next, run);
  const { node } = await quorate.unsafeRecovery(run);
  // Unsafe recovery starts a new run. With groups, find the one that replaced this group's run.
  const recoveredGroup = quorate.groups.list().find(({ voters }) => voters.includes(node));
  await quorate.reconfigure(next.filter(isHere), recoveredGroup?.run);
}
