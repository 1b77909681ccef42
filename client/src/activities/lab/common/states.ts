import { getEpochAtIndex, type NodeId, type Observation } from '@quorate/shared/core';
import type { RoundContext } from '../lab.js';

export type ReportedState = Observation & { readonly node: NodeId };

/** Returns states that the nodes have had during this run. A reopened page may know only the latest ones. */
export function listStates({ stage, history }: RoundContext<unknown>): readonly ReportedState[] {
  return [
    ...history.list('state').map(({ node, observation }) => ({ ...observation, node })),
    ...Object.entries(stage.status.nodes).map(([node, { observation }]) => ({ ...observation, node })),
  ];
}

/** Returns the epoch of a log entry, or undefined if the log has no entry at that index. */
export function findEntryEpoch(state: Observation, index: number): number | undefined {
  return index > state.lastIndex ? undefined : getEpochAtIndex(state, index);
}
