import type { NodeId } from '@quorate/shared/core';
import { divergentNodesAt } from './digests.js';
import { missingSequenceOf } from './slots.js';
import type { ViewState } from './state.js';

/**
 * Returns the sequence number that blocks a PBFT replica from executing further, or null if it is not
 * blocked. A number blocks it if a later one is committed there, or if other replicas executed a different
 * batch at that number.
 */
export function findBlockingSequence(view: ViewState, nodes: readonly NodeId[], id: NodeId): number | null {
  const node = view.nodes.get(id);
  const slots = node?.nodeState === 'running' ? node.observation?.slots : undefined;
  if (slots === undefined) return null;
  const next = slots.executed + 1;
  const isDone = nodes.some((other) => (view.nodes.get(other)?.observation?.slots?.executed ?? 0) >= next);
  return (
    missingSequenceOf(slots) ?? (isDone && divergentNodesAt(view.batches, nodes, next).has(id) ? next : null)
  );
}
