import { byzantineFaultsTolerated, byzantineQuorumSize, type Epoch, type NodeId } from '../core/index.js';

/** The set of PBFT replicas, with the number of faults that it tolerates and its quorum size. */
export type ReplicaGroup = {
  readonly replicas: readonly NodeId[];
  /** The paper's f: the maximum number of Byzantine replicas tolerated. */
  readonly maxFaulty: number;
  /** Quorum size: 2f + 1 of 3f + 1 replicas. Any two quorums share at least one correct replica. */
  readonly quorum: number;
};

export function createReplicaGroup(replicas: readonly NodeId[]): ReplicaGroup {
  const { length } = replicas;
  return { replicas, maxFaulty: byzantineFaultsTolerated(length), quorum: byzantineQuorumSize(length) };
}

/** Returns the primary of a view, which is replica `view mod n` (section 4). */
export function getPrimaryForView({ replicas }: ReplicaGroup, view: Epoch): NodeId {
  return replicas[view % replicas.length] ?? '';
}
