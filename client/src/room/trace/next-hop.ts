import type { NodeId } from '@quorate/shared/core';

/**
 * Returns this tab's neighbour that is closest to `node`, according to the links that tabs report. Returns
 * null if there is no route.
 */
export function findNextHop(
  node: NodeId,
  linked: ReadonlySet<NodeId>,
  linksOf: (node: NodeId) => readonly NodeId[],
): NodeId | null {
  const seen = new Set([node]);
  // A Set's iterator visits elements added during iteration, which makes this a breadth-first search.
  for (const next of seen) {
    if (linked.has(next)) return next;
    for (const other of linksOf(next)) seen.add(other);
  }
  return null;
}
