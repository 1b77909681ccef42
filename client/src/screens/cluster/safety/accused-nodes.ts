import type { EquivocationEvidence as EvidencePiece } from '../../../api/types.js';
import { getAccusedNodes } from '../../../model/faults/evidence.js';
import { eventToLocalTime } from '../../../model/view-state/clock.js';
import type { Stores } from '../../../stores/index.js';
import { safetyText } from './text.js';

/**
 * Returns the nodes that the evidence accuses of equivocation in the displayed run, as of the displayed time.
 */
export function getAccusedNodesAtDisplayedTime({
  cluster,
  viewStore,
}: Stores<'cluster' | 'viewStore'>): ReturnType<typeof getAccusedNodes> {
  const { run } = cluster.status.value;
  const past = viewStore.past.shown.value;
  const isThen = (each: EvidencePiece): boolean =>
    past === null || eventToLocalTime(past.view.clock, finderOf(each), each.atMs) <= past.localMs;
  return getAccusedNodes(cluster.evidence.value.filter((each) => each.run === run && isThen(each)));
}

/**
 * Returns the node that detected the two conflicting messages. The evidence's timestamp is on that node's
 * clock.
 */
function finderOf(evidence: EvidencePiece): string {
  return evidence.kind === 'signed' ? evidence.foundBy : evidence.claims[1].reportedBy;
}

/**
 * Returns a sentence about the nodes that are accused of equivocation. It omits their names while their
 * identity is secret.
 */
export function describeAccusedNodes(stores: Stores<'cluster' | 'viewStore' | 'roster'>): {
  readonly description: string;
  readonly isRevealed: boolean;
} {
  const { cluster, roster } = stores;
  const { kind, nodes } = getAccusedNodesAtDisplayedTime(stores);
  const byzantineNodes = cluster.byzantineNodes.value;
  const isRevealed = nodes.every((id) =>
    byzantineNodes.some(({ node, revealed }) => revealed && node === id),
  );
  const names = isRevealed ? nodes.map((id) => roster.nameOf(id)) : null;
  return { description: safetyText.value.accused[kind](names, nodes.length), isRevealed };
}
