import type { NodeId } from '@quorate/protocols/core';
import { findConnectedComponents } from '../../../api/majorities.js';
import type { CutLinks } from '../timeline/timeline-events.js';
import { listRunning } from './current-state.js';
import type { Narration } from './narration-state.js';

/**
 * Returns the set of cut links that a majority of the running nodes report, or null if no majority agrees.
 * Using the majority hides the fact that nodes learn of a cut at different times.
 */
export function findCutLinksReportedByMajority({
  nodeTable,
  cuts,
}: Pick<Narration, 'nodeTable' | 'cuts'>): CutLinks | null {
  const reported = listRunning({ nodeTable }).map((node) => {
    const last = cuts.get(node);
    return last !== undefined && last.incarnation === nodeTable.get(node)?.incarnation ? last.links : [];
  });
  return (
    reported.find(
      (one) => reported.filter((other) => one.join() === other.join()).length * 2 > reported.length,
    ) ?? null
  );
}

/** Describes how the cut links divide the voters. */
export type PartitionShape =
  | { readonly kind: 'none' }
  /** A minority of `nodes` is partitioned from the rest. */
  | { readonly kind: 'minority'; readonly nodes: readonly NodeId[] }
  /** The voters are split into `count` groups: either more than two, or two of equal size. */
  | { readonly kind: 'split'; readonly count: number }
  /** A single link is cut, in one direction or both. */
  | { readonly kind: 'link'; readonly from: NodeId; readonly to: NodeId; readonly isBidirectional: boolean }
  /** Several links are cut, but all voters are still connected by some path. */
  | { readonly kind: 'links' };

export function classifyPartition(all: CutLinks, voters: readonly NodeId[]): PartitionShape {
  const links = all.filter((link) => link.every((node) => voters.includes(node)));
  const isCut = (from: NodeId, to: NodeId): boolean => links.some(([a, b]) => a === from && b === to);
  const groups = findConnectedComponents(voters, (from, to) => !isCut(from, to)).toSorted(
    (a, b) => a.length - b.length,
  );
  const [least = [], next = []] = groups;
  if (groups.length > 2 || (groups.length === 2 && least.length === next.length))
    return { kind: 'split', count: groups.length };
  if (groups.length === 2) return { kind: 'minority', nodes: least };
  const [first, ...others] = links.filter(([from, to]) => from < to || !isCut(to, from));
  if (first === undefined) return { kind: 'none' };
  const [from, to] = first;
  return others.length > 0 ? { kind: 'links' } : { kind: 'link', from, to, isBidirectional: isCut(to, from) };
}
