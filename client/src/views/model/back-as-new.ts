import { lackingMajority } from '../../api/majorities.js';
import type { QuorateApi, TabInfo } from '../../api/types.js';

/**
 * Tabs that are here without a vote under the name of a voter who is gone, by that voter's id: a browser that has kept nothing, as in a private
 * window, comes back as another node.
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

/** Gives those who came back as new nodes the votes of the old ones; where no majority is left, by starting anew with what is left. */
export async function takeBack(quorate: QuorateApi, run: string | undefined): Promise<void> {
  const { tabs } = quorate.room();
  const status = quorate.status();
  const back = backAsNew(tabs, status.voters);
  const isHere = (id: string): boolean => tabs.some((tab) => tab.id === id && tab.presence === 'here');
  const next = status.voters.map((id) => back.get(id)?.id ?? id);
  if (lackingMajority(status, isHere) === null) return quorate.reconfigure(next, run);
  const { node } = await quorate.salvage(run);
  // What goes on is another run: of this group, where there are groups.
  const anew = quorate.groups.list().find(({ voters }) => voters.includes(node));
  await quorate.reconfigure(next.filter(isHere), anew?.run);
}
