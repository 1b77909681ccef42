import type { ByzantineBehaviourName, NodeInfo } from '../../../api/types.js';
import type { NodeView } from '../view-state/state.js';
import type { NodeAppearance } from './node-appearance.js';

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
