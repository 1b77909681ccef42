import type { EquivocationEvidence as EvidencePiece } from '../../api/types.js';
import { getAccusedNodes } from '../../model/faults/evidence.js';
import { eventToLocalTime } from '../../model/view-state/clock.js';
import { type Stores, useCluster, useNavigation, useRoster, useViewStore } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';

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
    past === null ||
    eventToLocalTime(past.view.clock, finderOf(each), each.atMs + (cluster.rewind?.behindMs() ?? 0)) <=
      past.localMs;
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
  return { description: runStrings.value.evidence.summaries[kind](names, nodes.length), isRevealed };
}

/**
 * A banner that announces that a node has equivocated. It hides the node's name at first, so that the class
 * can work out which node it was.
 */
export function EvidenceBanner() {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const navigation = useNavigation();
  const stores = { cluster, viewStore, roster };
  const text = runStrings.value.evidence;
  if (getAccusedNodesAtDisplayedTime(stores).nodes.length === 0) return null;
  const { description, isRevealed } = describeAccusedNodes(stores);
  return (
    <section class="panel evidence" aria-label={text.title}>
      <h2>{text.title}</h2>
      <p role="status">
        <span aria-hidden="true">✗</span> {description}
      </p>
      <Button
        kind="quiet"
        onClick={() => {
          navigation.overlay.value = 'evidence';
        }}
      >
        {isRevealed ? text.show : text.showWho}
      </Button>
    </section>
  );
}
