import { byzantineFaultsTolerated, byzantineQuorumSize, type Epoch, type NodeId } from '../core/index.js';

/** The set of PBFT replicas, with the number of faults that it tolerates and its quorum size. */
export type ReplicaGroup = {
  readonly replicas: readonly NodeId[];
  /** The paper's f: the maximum number of Byzantine replicas tolerated. */
  readonly maxFaulty: number;
  /** Quorum size. By default it is 2f + 1 of 3f + 1 replicas, so that any two quorums share at least one correct replica. */
  readonly quorum: number;
};

/** `quorumSize` is the option of that name. It leaves f, and so every count of f + 1, as it is. */
export function createReplicaGroup(replicas: readonly NodeId[], quorumSize = 0): ReplicaGroup {
  const { length } = replicas;
  return {
    replicas,
    maxFaulty: byzantineFaultsTolerated(length),
    quorum: quorumSize || byzantineQuorumSize(length),
  };
}

/** Returns the primary of a view, which is replica `view mod n` (section 4). */
export function getPrimaryForView({ replicas }: ReplicaGroup, view: Epoch): NodeId {
  return replicas[view % replicas.length] ?? '';
}
