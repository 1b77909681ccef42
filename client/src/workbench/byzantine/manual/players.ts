import type { NodeId } from '@quorate/protocols/core';
import type { TurnEvent } from '@quorate/runtime';
import type { ManualChoice, ManualPlay } from '@quorate/runtime/faults';
import type { Cluster } from '../../../cluster/cluster.js';

/** Returns the nodes that are played by hand, as far as this page may know. */
export function listKnownPlayers({ byzantineNodes }: Cluster): readonly NodeId[] {
  return byzantineNodes.value.flatMap(({ node, strategy, ended }) =>
    strategy === 'manual' && !ended ? node : [],
  );
}

/** Returns the breakpoints with which players make the cluster wait for them. */
export function listTurns(cluster: Cluster): readonly (TurnEvent & { readonly id: string })[] {
  if (cluster.control === null || cluster.readStatus().run === null) return [];
  return cluster.control.breakpoints
    .list()
    .flatMap(({ id, breakpoint: { on } }) => (on.event === 'turn' ? { ...on, id } : []));
}

/** Returns the lowest sequence number for which a player chooses messages or reads the result. */
export function findContestedSequence(cluster: Cluster): number | undefined {
  const turns = listKnownPlayers(cluster).length > 0 ? listTurns(cluster) : [];
  return turns.length > 0 ? Math.min(...turns.map(({ sequence }) => sequence)) : undefined;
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
