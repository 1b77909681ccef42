import { lackingMajority } from '../../api/majorities.js';
import type { QuorateApi, TabInfo } from '../../api/types.js';

/**
 * Finds non-voting tabs that have the name of an absent voter, keyed by that voter's id. A browser that has
 * lost its storage, such as a private window, rejoins as a new node.
 */
export function backAsNew(tabs: readonly TabInfo[], voters: readonly string[]): ReadonlyMap<string, TabInfo> {
  const free = tabs.filter(
    ({ id, presence, watching }) => presence === 'here' && !watching && !voters.includes(id),
  );
  const back = new Map<string, TabInfo>();
  for (const gone of tabs) {
    if (gone.presence === 'here' || !voters.includes(gone.id)) continue;
    const at = free.findIndex((tab) => (tab.chosenName ?? tab.name) === (gone.chosenName ?? gone.name));
    for (const tab of at < 0 ? [] : free.splice(at, 1)) back.set(gone.id, tab);
  }
  return back;
}

/**
 * Replaces absent voters with the new nodes under which they rejoined. If no majority remains, it first
 * performs an unsafe recovery.
 */
export async function takeBack(quorate: QuorateApi, run: string | undefined): Promise<void> {
  const { tabs } = quorate.room();
  const status = quorate.status();
  const back = backAsNew(tabs, status.voters);
  const isHere = (id: string): boolean => tabs.some((tab) => tab.id === id && tab.presence === 'here');
  const next = status.voters.map((id) => back.get(id)?.id ?? id);
  if (lackingMajority(status, isHere) === null) return quorate.reconfigure(next, run);
  const { node } = await quorate.salvage(run);
  // Unsafe recovery starts a new run. With groups, find the one that replaced this group's run.
  const anew = quorate.groups.list().find(({ voters }) => voters.includes(node));
  await quorate.reconfigure(next.filter(isHere), anew?.run);
}
