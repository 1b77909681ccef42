import { byzantineQuorumSize, majority, type NodeId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { isNodeUp } from './availability.js';
import { findConnectedComponents } from './connected-components.js';
import { isLinkCut } from './majorities.js';
import type { ActiveFault, ClusterStatus, NodeInfo } from './types.js';

/** The reason why a command has no response yet, as far as this tab knows. */
export type CommandWaitReason = 'paused' | 'no-majority' | 'partitioned' | 'no-leader' | 'on-its-way';

/** Returns how many of `voterCount` voters a decision needs under a protocol. */
export function getQuorumSize(protocol: string | null, voterCount: number): number {
  const isByzantine = findManifest(protocol ?? '')?.faultModel.maxByzantineNodes !== undefined;
  return (isByzantine ? byzantineQuorumSize : majority)(voterCount);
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
  // During a membership change, a decision needs a quorum of both sets.
  const isQuorum = (nodes: readonly NodeId[]): boolean =>
    [voters, incoming].every(
      (set) =>
        set.length === 0 ||
        set.filter((node) => nodes.includes(node)).length >= getQuorumSize(protocol, set.length),
    );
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
