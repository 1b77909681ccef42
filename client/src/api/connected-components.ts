import type { NodeId } from '@quorate/protocols/core';

/**
 * Groups the nodes into connected components, where a link in either direction connects two nodes. Preserves
 * the order of `nodes`.
 */
export function findConnectedComponents(
  nodes: readonly NodeId[],
  reaches: (from: NodeId, to: NodeId) => boolean,
): readonly (readonly NodeId[])[] {
  let groups: readonly (readonly NodeId[])[] = [];
  for (const node of nodes) {
    const isLinked = (group: readonly NodeId[]): boolean =>
      group.some((other) => reaches(node, other) || reaches(other, node));
    const joined = [...groups.filter(isLinked).flat(), node];
    groups = [...groups.filter((group) => !isLinked(group)), joined];
  }
  const placeOf = (node: NodeId): number => nodes.indexOf(node);
  return groups
    .map((group) => group.toSorted((a, b) => placeOf(a) - placeOf(b)))
    .sort(([a = ''], [b = '']) => placeOf(a) - placeOf(b));
}
