import { isLeader, type NodeId } from '@quorate/protocols/core';
import { affectsLink } from '@quorate/runtime/faults';
import { hasCrashed, isNodeUp } from '../../../api/availability.js';
import type { ActiveFault, NodeInfo } from '../../../api/types.js';
import type { NodeView } from '../view-state/state.js';

/**
 * The display state of a node. Each state has its own shape and label, so that none relies on colour alone.
 */
export type NodeAppearance =
  | 'unknown'
  | 'running'
  | 'candidate'
  | 'leader'
  | 'stale-leader'
  | 'cut'
  | 'silent'
  | 'crashed'
  | 'left'
  | 'stopped';

export type NodeAppearanceInput = {
  readonly node: NodeView | undefined;
  readonly tab: NodeInfo | undefined;
  readonly isCut: boolean;
  /** The highest epoch that has had a leader. */
  readonly ledEpoch: number;
  /** True if the node counts as down only because it has stopped responding. See `isSilentOutage`. */
  readonly isSilent?: boolean;
};

/**
 * Returns a node's display state. If several states apply, the most severe wins, so a crashed node is never
 * shown as partitioned.
 */
export function getNodeAppearance(known: NodeAppearanceInput): NodeAppearance {
  const { node, tab } = known;
  if (tab?.presence === 'left') return 'left';
  if ((tab !== undefined && hasCrashed(tab)) || node?.nodeState === 'crashed')
    return known.isSilent === true ? 'silent' : 'crashed';
  if (node?.nodeState === 'stopped') return 'stopped';
  if (tab !== undefined && !isNodeUp(tab)) return 'silent';
  const observation = node?.observation ?? null;
  if (observation === null) return known.isCut ? 'cut' : 'unknown';
  // Do not compare the role's name, because each protocol has its own name for the leader.
  if (node !== undefined && isLeader(node.id, observation))
    return observation.epoch < known.ledEpoch ? 'stale-leader' : 'leader';
  if (known.isCut) return 'cut';
  return observation.votes === undefined ? 'running' : 'candidate';
}

/** Returns whether a node in this display state is running. */
export function isNodeShownAsRunning(look: NodeAppearance): boolean {
  return look !== 'crashed' && look !== 'left' && look !== 'stopped';
}

/** Returns whether the link between `id` and every other node in `nodes` is cut in at least one direction. */
export function isNodeIsolated(
  id: NodeId,
  nodes: readonly NodeId[],
  faults: readonly ActiveFault[],
): boolean {
  const cuts = faults.map((active) => active.fault).filter((fault) => fault.kind === 'cut');
  const others = nodes.filter((node) => node !== id);
  if (cuts.length === 0 || others.length === 0) return false;
  return others.every((other) =>
    cuts.some((cut) => affectsLink(cut, id, other) || affectsLink(cut, other, id)),
  );
}
