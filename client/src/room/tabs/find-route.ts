import type { NodeId } from '@quorate/shared/core';

/**
 * Returns a shortest route from one of this tab's neighbours to `node`, according to the links that tabs
 * report. It includes both ends, and passes through none of `avoided`. Returns null if there is none.
 */
export function findRoute(
  node: NodeId,
  linked: ReadonlySet<NodeId>,
  linksOf: (node: NodeId) => readonly NodeId[],
  avoided?: ReadonlySet<NodeId>,
): readonly NodeId[] | null {
  const nextHops = new Map<NodeId, NodeId | undefined>([[node, undefined]]);
  const routeFrom = (tab?: NodeId): NodeId[] =>
    tab === undefined ? [] : [tab, ...routeFrom(nextHops.get(tab))];
  // A Map's iterator visits entries added during iteration, which makes this a breadth-first search.
  for (const tab of nextHops.keys()) {
    if (linked.has(tab)) return routeFrom(tab);
    for (const other of linksOf(tab))
      if (!nextHops.has(other) && !avoided?.has(other)) nextHops.set(other, tab);
  }
  return null;
}
