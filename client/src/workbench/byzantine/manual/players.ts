import type { NodeId } from '@quorate/protocols/core';
import type { ManualChoice, ManualPlay } from '@quorate/runtime/faults';
import type { Cluster } from '../../../cluster/cluster.js';

/** Returns the nodes that are played by hand, as far as this page may know. */
export function listKnownPlayers({ byzantineNodes }: Cluster): readonly NodeId[] {
  return byzantineNodes.value.flatMap(({ node, strategy, ended }) =>
    strategy === 'manual' && !ended ? node : [],
  );
}

/** Returns the request that a player has chosen for one recipient, or null if they send nothing. */
export function findChosenRequest(
  { choices }: ManualPlay,
  phase: ManualChoice['phase'],
  to: NodeId,
): 0 | 1 | null {
  const request = choices.find((choice) => choice.phase === phase && choice.to === to)?.request;
  return typeof request === 'number' ? request : null;
}
