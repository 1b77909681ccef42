import type { NodeId } from '@quorate/shared/core';

/**
 * The hashes by which nodes' states are compared, keyed by node and position. A hash covers either the node's
 * store after a log index or its batch at a sequence number.
 */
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
  const next = new Map(known);
  for (const [position, digest] of changed) next.set(position, digest);
  for (const position of next.keys()) {
    if (next.size <= maxDigestsPerNode) break;
    next.delete(position);
  }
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

const noNodes: ReadonlySet<NodeId> = new Set();

/**
 * Returns the nodes whose digest at a position differs from the most common one, or from the first one in a
 * tie. Returns null if fewer than two nodes have reported a digest there.
 */
function minorityAt(
  digests: NodeDigests,
  nodes: readonly NodeId[],
  position: number,
): ReadonlySet<NodeId> | null {
  const sides = new Map<string, NodeId[]>();
  for (const node of nodes) {
    const digest = digests.get(node)?.get(position);
    if (digest !== undefined) sides.set(digest, [...(sides.get(digest) ?? []), node]);
  }
  if ([...sides.values()].flat().length < 2) return null;
  const [, ...others] = [...sides.values()].sort((a, b) => b.length - a.length);
  return new Set(others.flat());
}

export function findDivergentNodes(
  digests: NodeDigests,
  nodes: readonly NodeId[],
  position: number,
): ReadonlySet<NodeId> {
  return minorityAt(digests, nodes, position) ?? noNodes;
}

/**
 * Returns the nodes whose store differs from the majority's at a log index. If too few nodes reported a hash
 * for that index, the nearest earlier index with enough hashes is used.
 */
export function findNodesWithDivergentStore(
  digests: NodeDigests,
  nodes: readonly NodeId[],
  index: number,
): ReadonlySet<NodeId> {
  const hasDiverged = (node: NodeId): boolean => {
    for (let before = index; before > index - maxDigestsPerNode && before > 0; before--) {
      if (digests.get(node)?.has(before) !== true) continue;
      const divergent = minorityAt(digests, nodes, before);
      if (divergent !== null) return divergent.has(node);
    }
    return false;
  };
  return new Set(nodes.filter(hasDiverged));
}

/**
 * Returns the first known position at which the nodes' digests differ, with the nodes in the minority.
 * Returns null if all agree.
 */
export function findFirstDivergence(
  digests: NodeDigests,
  nodes: readonly NodeId[],
): { readonly position: number; readonly nodes: readonly NodeId[] } | null {
  const seen = new Map<number, string>();
  let first = Number.POSITIVE_INFINITY;
  for (const node of nodes)
    digests.get(node)?.forEach((digest, position) => {
      if ((seen.get(position) ?? digest) === digest) seen.set(position, digest);
      else first = Math.min(first, position);
    });
  return seen.has(first) ? { position: first, nodes: [...findDivergentNodes(digests, nodes, first)] } : null;
}
