import type { NodeId } from '@quorate/protocols/core';

export type ActingTabCriteria = {
  /** Returns whether a candidate can do the task now. */
  readonly isAble: (tab: NodeId) => boolean;
  /** Returns whether an able candidate should act only if no other can, as with a phone that may be about to lock. */
  readonly isLastResort?: (tab: NodeId) => boolean;
};

/**
 * Chooses the tab that does a task for the others, and its successors: the able candidates, in their given order.
 *
 * There is no election, because a room must work with any number of its tabs closed. Every tab evaluates the same list
 * with what it knows, so two tabs can briefly both act. A task must therefore be idempotent or use compare-and-set.
 */
export function chooseActingTabs(
  candidates: Iterable<NodeId>,
  { isAble, isLastResort = () => false }: ActingTabCriteria,
): readonly NodeId[] {
  return [...new Set(candidates)]
    .filter(isAble)
    .sort((a, b) => Number(isLastResort(a)) - Number(isLastResort(b)));
}
