import { judgeQuorums, majority, type NodeId, readRuleChanges } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { affectsLink, type FaultWithId } from '@quorate/runtime/faults';
import { isNodeUp } from './availability.js';
import type { ActiveFault, ClusterStatus, NodeInfo } from './types.js';

/**
 * Returns the voter set that lacks a majority of present nodes, or null if there is none. During a membership
 * change there are two voter sets, and a decision needs a majority of both.
 */
export function findVoterSetWithoutMajority(
  { voters, incoming }: Pick<ClusterStatus, 'voters' | 'incoming'>,
  isPresent: (node: string) => boolean,
): readonly string[] | null {
  const lacksMajority = (set: readonly string[]): boolean =>
    set.length > 0 && set.filter(isPresent).length < majority(set.length);
  return [voters, incoming].find(lacksMajority) ?? null;
}

/** Returns whether a fault cuts the link between a leader and a node in either direction. */
export function isLinkCut(
  faults: readonly Pick<FaultWithId, 'fault'>[],
  leader: string | null,
  node: string,
): boolean {
  return faults.some(
    ({ fault }) =>
      leader !== null &&
      fault.kind === 'cut' &&
      (affectsLink(fault, leader, node) || affectsLink(fault, node, leader)),
  );
}

/** Returns whether a new Raft run of these people would have a quorum. Fewer than three get enough spare nodes. */
export function canFormQuorum(people: readonly string[], isPresent: (node: string) => boolean): boolean {
  return people.length < 3 || 2 * people.filter(isPresent).length > people.length;
}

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

/** The reason why a command has no response yet, as far as this tab knows. */
export type CommandWaitReason = 'paused' | 'no-majority' | 'partitioned' | 'no-leader' | 'on-its-way';

/** Returns how many of `voterCount` voters a decision needs under a protocol and a run's options. */
export function getQuorumSize(protocol: string | null, voterCount: number, options?: unknown): number {
  const manifest = findManifest(protocol ?? '');
  if (manifest === null) return majority(voterCount);
  return judgeQuorums(manifest, voterCount, readRuleChanges(options).quorumSizes).needed;
}

/** Returns whether the present nodes are a quorum under a protocol. During a membership change, both sets need one. */
export function hasQuorum(
  {
    protocol,
    voters,
    incoming,
    options,
  }: Pick<ClusterStatus, 'protocol' | 'voters' | 'incoming'> & { readonly options?: unknown },
  isPresent: (node: string) => boolean,
): boolean {
  return [voters, incoming].every(
    (set) => set.length === 0 || set.filter(isPresent).length >= getQuorumSize(protocol, set.length, options),
  );
}

/**
 * Returns the most fundamental reason why a command from the user's own node has no response yet. For example,
 * a missing quorum takes priority over a missing leader.
 */
export function getCommandWaitReason(
  status: ClusterStatus,
  tabs: readonly NodeInfo[],
  faults: readonly Pick<ActiveFault, 'fault'>[] = [],
): CommandWaitReason {
  const { protocol, voters, incoming, leader } = status;
  if (status.paused) return 'paused';
  const kind = findManifest(protocol ?? '')?.kind;
  if (kind === 'broadcast' || kind === 'custom') return 'on-its-way';
  const isQuorum = (nodes: readonly NodeId[]): boolean => hasQuorum(status, (node) => nodes.includes(node));
  const up = tabs.filter(isNodeUp).map(({ id }) => id);
  if (!isQuorum(up)) return 'no-majority';

  const self = tabs.find((tab) => tab.self)?.id ?? '';
  const areLinked = (a: NodeId, b: NodeId): boolean => a === b || !isLinkCut(faults, a, b);
  const sides = findConnectedComponents(
    up.filter((node) => voters.includes(node) || incoming.includes(node)),
    areLinked,
  );
  if (!sides.some((side) => isQuorum(side) && side.some((node) => areLinked(self, node))))
    return 'partitioned';
  return kind === 'decision' || up.includes(leader ?? '') ? 'on-its-way' : 'no-leader';
}
