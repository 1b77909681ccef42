import type { NodeId } from '@quorate/shared/core';
import { findDivergentNodes } from '../../model/view-state/digests.js';
import type { ViewState } from '../../model/view-state/state.js';
import { findSkippedSequenceNumber } from './sequence-table.js';

/**
 * Returns the sequence number n at which a PBFT replica is stuck, or null. Either the replica has committed a
 * later number but not n, or it holds a different batch for n than the one that other replicas executed.
 */
export function findBlockingSequenceNumber(
  view: ViewState,
  nodes: readonly NodeId[],
  id: NodeId,
): number | null {
  const node = view.nodes.get(id);
  const slots = node?.nodeState === 'running' ? node.observation?.slots : undefined;
  if (slots === undefined) return null;
  const next = slots.executed + 1;
  const isDone = nodes.some((other) => (view.nodes.get(other)?.observation?.slots?.executed ?? 0) >= next);
  return (
    findSkippedSequenceNumber(slots) ??
    (isDone && findDivergentNodes(view.batches, nodes, next).has(id) ? next : null)
  );
}
