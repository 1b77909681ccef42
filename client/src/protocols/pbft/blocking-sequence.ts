import type { NodeId, SequenceNumberPhase, SequenceWindowProgress } from '@quorate/shared/core';
import { findDivergentNodes } from '../../cluster/state/view-state/digests.js';
import type { ViewState } from '../../cluster/state/view-state/state.js';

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

const committedPhases: ReadonlySet<SequenceNumberPhase> = new Set(['committed', 'executed']);

/**
 * Returns the uncommitted sequence number that stops a PBFT replica from executing later, committed ones.
 * Returns null if there is no such gap.
 */
function findSkippedSequenceNumber({ executed, shown }: SequenceWindowProgress): number | null {
  const next = executed + 1;
  const isReady = (sequence: number): boolean =>
    shown.some((slot) => slot.sequence === sequence && committedPhases.has(slot.phase));
  return !isReady(next) && shown.some(({ sequence }) => sequence > next && isReady(sequence)) ? next : null;
}
