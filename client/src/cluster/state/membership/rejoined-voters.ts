import type { NodeInfo } from '../../../api/types.js';

/**
 * Finds the tabs that appear to be absent voters who have rejoined as new nodes, by matching names. This
 * happens when a browser loses its storage. The result is keyed by the absent voter's id.
 */
export function findRejoinedVoters(
  tabs: readonly NodeInfo[],
  voters: readonly string[],
): ReadonlyMap<string, NodeInfo> {
  const free = tabs.filter(
    ({ id, presence, watching, holder }) =>
      presence === 'here' && !holder && !watching && !voters.includes(id),
  );
  const rejoined = new Map<string, NodeInfo>();
  for (const gone of tabs) {
    if (gone.presence === 'here' || gone.replacedBy !== undefined || !voters.includes(gone.id)) continue;
    const at = free.findIndex((tab) => (tab.chosenName ?? tab.name) === (gone.chosenName ?? gone.name));
    for (const tab of at < 0 ? [] : free.splice(at, 1)) rejoined.set(gone.id, tab);
  }
  return rejoined;
}
