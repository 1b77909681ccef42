import { isWorkingLinkState } from '../api/availability.js';
import type { Cluster } from '../cluster/cluster.js';
import type { RunChange } from './stores/time-travel.js';

/** How far apart a page may see two things that happened together, such as a fault's end and its replacement, in ms. */
export const simultaneousMs = 1_500;

/**
 * Returns the records before and after the latest matching change, for which the room records no time. Returns undefined
 * unless this page has witnessed it.
 */
export function findChange(
  cluster: Cluster,
  changes: readonly RunChange[],
  matches: (before: RunChange, after: RunChange) => boolean,
): { readonly before: RunChange; readonly after: RunChange } | undefined {
  const index = changes.findLastIndex((after, i) => {
    const before = changes[i - 1];
    return before !== undefined && matches(before, after);
  });
  const [first, before, after] = [changes[0], changes[index - 1], changes[index]];
  if (first === undefined || before === undefined || after === undefined) return undefined;
  return cluster.hasSharedClock || isWitnessed(after, first) ? { before, after } : undefined;
}

/** Returns whether a change was news. A page that has just opened or woken up also receives changes of any age. */
function isWitnessed({ tabs, nodeTable, localMs }: RunChange, first: RunChange): boolean {
  // A page that learned of the run over a link is up to date, even before the nodes have reported.
  if (localMs - first.localMs < 2 * simultaneousMs && first.tabs.some(({ link }) => isWorkingLinkState(link)))
    return true;
  const self = tabs.find((tab) => tab.self)?.id;
  const own = tabs.flatMap(({ id, holder }) => ((holder ?? id) === self ? id : []));
  const others = [...nodeTable].flatMap(([node, known]) => (own.includes(node) ? [] : known));
  const up = others.filter(({ kind }) => kind === 'up');
  if (up.some(({ sinceMs }) => sinceMs < localMs - simultaneousMs)) return true;
  return up.length === 0 && others.every(({ kind }) => kind !== 'unknown');
}
