import { evictOldest, type NodeId } from '@quorate/protocols/core';

/** The digest of each node's batch at each sequence number. */
export type NodeDigests = ReadonlyMap<NodeId, ReadonlyMap<number, string>>;

/** Number of recent digests kept per node, which is more than any screen displays. */
export const maxDigestsPerNode = 128;

/** Adds the digests that a node has reported. Returns the same object if none is new. */
export function addNodeDigests(
  all: NodeDigests,
  node: NodeId,
  reported: readonly (readonly [position: number, digest: string])[],
): NodeDigests {
  const known = all.get(node);
  const changed = reported.filter(([position, digest]) => known?.get(position) !== digest);
  if (changed.length === 0) return all;
  const next = new Map([...(known ?? []), ...changed]);
  evictOldest(next, maxDigestsPerNode);
  return new Map(all).set(node, next);
}

/**
 * Removes a node's digests at the positions that match `isGone`. Returns the same object if there are none.
 */
export function removeNodeDigests(
  all: NodeDigests,
  node: NodeId,
  isGone: (position: number) => boolean,
): NodeDigests {
  const known = all.get(node);
  if (known === undefined || ![...known.keys()].some(isGone)) return all;
  return new Map(all).set(node, new Map([...known].filter(([position]) => !isGone(position))));
}

/**
 * Returns the nodes whose digest at a position differs from the most common one, or from the first one in a
 * tie.
 */
export function findDivergentNodes(
  digests: NodeDigests,
  nodes: readonly NodeId[],
  position: number,
): ReadonlySet<NodeId> {
  const sides = new Map<string, NodeId[]>();
  for (const node of nodes) {
    const digest = digests.get(node)?.get(position);
    if (digest !== undefined) sides.set(digest, [...(sides.get(digest) ?? []), node]);
  }
  const [, ...others] = [...sides.values()].sort((a, b) => b.length - a.length);
  return new Set(others.flat());
}
