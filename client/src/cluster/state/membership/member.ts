import { isLeader, type NodeId } from '@quorate/protocols/core';
import { affectsLink } from '@quorate/runtime/faults';
import { isTabResponding } from '../../../api/availability.js';
import type { CrashedNode } from '../../../api/lessons.js';
import { getLinkPathBetween } from '../../../api/link-paths.js';
import type { ActiveFault, ByzantineBehaviourName, LinkPath, NodeInfo } from '../../../api/types.js';
import { findLeader, type NodeTable } from '../../../room/observation/index.js';
import type { NodeView, ViewState } from '../view-state/state.js';

/**
 * A node's role in the cluster's membership. `joining` and `leaving` apply during a change between two sets
 * of voters. A `newcomer` has a seat at the table, but is not in the run's configuration yet.
 */
export type MembershipRole = 'voter' | 'newcomer' | 'learner' | 'joining' | 'leaving';

/** The data that the screen displays for one node of the cluster. */
export type Member = {
  readonly id: string;
  readonly name: string;
  readonly node: NodeView | undefined;
  readonly tab: NodeInfo | undefined;
  readonly look: NodeAppearance;
  readonly membershipRole: MembershipRole;
  /**
   * The Byzantine strategies that the node is publicly known to use. Null if the node is not known to be
   * Byzantine, and empty if it is but its strategies are unknown.
   */
  readonly byzantineStrategies: readonly ByzantineBehaviourName[] | null;
  /** The Byzantine strategies that the node is publicly known to have used earlier. */
  readonly pastStrategies: readonly ByzantineBehaviourName[];
  /** The rate of the node's clock, where 1 is correct. */
  readonly clockRate: number;
  readonly isSelf: boolean;
};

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

/**
 * Returns a node's display state. If several states apply, the most severe wins, so a crashed node is never
 * shown as partitioned.
 */
export function getNodeAppearance(table: NodeTable, id: NodeId, isCut: boolean): NodeAppearance {
  const known = table.get(id);
  if (known?.kind === 'gone') return known.ending?.kind === 'stopped' ? 'stopped' : 'left';
  if (known === undefined || known.kind === 'unknown')
    return isCut && !known?.observation ? 'cut' : 'unknown';
  if (known.kind !== 'up') return known.kind;
  if (isLeader(id, known.observation)) {
    // Without a rule, one epoch can have two leaders, and neither is staler than the other.
    const latest = table.get(findLeader(table) ?? '')?.observation?.epoch;
    return known.observation.epoch === latest ? 'leader' : 'stale-leader';
  }
  if (isCut) return 'cut';
  return known.observation.votes === undefined ? 'running' : 'candidate';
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

/** Returns the state of the real connection between two tabs. It counts only once both of them report it. */
export function getLinkState(a: NodeInfo | undefined, b: NodeInfo | undefined): LinkPath | 'silent' | 'none' {
  if (a?.presence !== 'here' || b?.presence !== 'here') return 'none';
  if (!isTabResponding(a) || !isTabResponding(b)) return 'silent';
  return a.links?.includes(b.id) && b.links?.includes(a.id) ? getLinkPathBetween(a, b) : 'none';
}

/** Returns whether the trace shows a later incarnation of the node, as it does once its tab has been reopened. */
export function hasRestarted({ node, incarnation }: CrashedNode, view: ViewState): boolean {
  return (view.nodes.get(node)?.incarnation ?? 0) > incarnation;
}
