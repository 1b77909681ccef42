import type { NodeId } from '@quorate/shared/core';

/**
 * Each node's digest at each position: of its store after a log entry, or of its PBFT batch at a sequence
 * number.
 */
export type Contents = ReadonlyMap<NodeId, ReadonlyMap<number, string>>;

/** Number of recent digests kept per node, which is more than any screen displays. */
export const placesMax = 128;

/** Adds the digests that a node has reported. Returns the same object if none is new. */
export function withContents(
  all: Contents,
  node: NodeId,
  told: readonly (readonly [place: number, digest: string])[],
): Contents {
  const known = all.get(node);
  const news = told.filter(([place, digest]) => known?.get(place) !== digest);
  if (news.length === 0) return all;
  const next = new Map(known);
  for (const [place, digest] of news) next.set(place, digest);
  for (const place of next.keys()) {
    if (next.size <= placesMax) break;
    next.delete(place);
  }
  return new Map(all).set(node, next);
}

/**
 * Removes a node's digests at the positions that match `isGone`. Returns the same object if there are none.
 */
export function withoutPlaces(all: Contents, node: NodeId, isGone: (place: number) => boolean): Contents {
  const known = all.get(node);
  if (known === undefined || ![...known.keys()].some(isGone)) return all;
  return new Map(all).set(node, new Map([...known].filter(([place]) => !isGone(place))));
}

const nobody: ReadonlySet<NodeId> = new Set();

/**
 * Returns the nodes whose digest at a position differs from the most common one, or from the first one in a
 * tie. Returns null if fewer than two nodes have reported a digest there.
 */
function sidesAt(contents: Contents, nodes: readonly NodeId[], place: number): ReadonlySet<NodeId> | null {
  const sides = new Map<string, NodeId[]>();
  for (const node of nodes) {
    const digest = contents.get(node)?.get(place);
    if (digest !== undefined) sides.set(digest, [...(sides.get(digest) ?? []), node]);
  }
  if ([...sides.values()].flat().length < 2) return null;
  const [, ...others] = [...sides.values()].sort((a, b) => b.length - a.length);
  return new Set(others.flat());
}

export function apartAt(contents: Contents, nodes: readonly NodeId[], place: number): ReadonlySet<NodeId> {
  return sidesAt(contents, nodes, place) ?? nobody;
}

/**
 * Returns the nodes whose store differs from the majority's at a log index. A batch of entries reports only
 * its last digest, so the latest comparable digest at or before the index is used.
 */
export function apartAfter(contents: Contents, nodes: readonly NodeId[], index: number): ReadonlySet<NodeId> {
  const isApart = (node: NodeId): boolean => {
    for (let before = index; before > index - placesMax && before > 0; before--) {
      if (contents.get(node)?.has(before) !== true) continue;
      const apart = sidesAt(contents, nodes, before);
      if (apart !== null) return apart.has(node);
    }
    return false;
  };
  return new Set(nodes.filter(isApart));
}

/**
 * Returns the first known position at which the nodes' digests differ, with the nodes in the minority.
 * Returns null if all agree.
 */
export function firstApart(
  contents: Contents,
  nodes: readonly NodeId[],
): { readonly place: number; readonly nodes: readonly NodeId[] } | null {
  const places = new Set(nodes.flatMap((node) => [...(contents.get(node)?.keys() ?? [])]));
  for (const place of [...places].sort((a, b) => a - b)) {
    const apart = apartAt(contents, nodes, place);
    if (apart.size > 0) return { place, nodes: [...apart] };
  }
  return null;
}
