import type { EquivocationEvidence as EvidencePiece } from '../../api/types.js';
import { getAccusedNodes } from '../../model/faults/evidence.js';
import { eventToLocalTime } from '../../model/view-state/clock.js';
import { getSimulationLagBehindPageMs } from '../../screens/cluster/displayed-safety.js';
import { type Screen, useScreen } from '../../screens/screen.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';

/**
 * Returns the nodes that the evidence accuses of equivocation in the displayed run, as of the displayed time.
 */
export function getAccusedNodesAtDisplayedTime(screen: Screen): ReturnType<typeof getAccusedNodes> {
  const { run } = screen.app.status.value;
  const past = screen.store.past.shown.value;
  const isThen = (each: EvidencePiece): boolean =>
    past === null ||
    eventToLocalTime(past.view.clock, finderOf(each), each.atMs + getSimulationLagBehindPageMs(screen)) <=
      past.localMs;
  return getAccusedNodes(screen.app.evidence.value.filter((each) => each.run === run && isThen(each)));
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
export function describeAccusedNodes(screen: Screen): {
  readonly description: string;
  readonly isRevealed: boolean;
} {
  const { kind, nodes } = getAccusedNodesAtDisplayedTime(screen);
  const byzantineNodes = screen.app.room.value?.byzantineNodes ?? [];
  const isRevealed = nodes.every((id) =>
    byzantineNodes.some(({ node, revealed }) => revealed && node === id),
  );
  const names = isRevealed ? nodes.map((id) => screen.nameOf(id)) : null;
  return { description: runStrings.value.evidence.summaries[kind](names, nodes.length), isRevealed };
}

/**
 * A banner that announces that a node has equivocated. It hides the node's name at first, so that the class
 * can work out which node it was.
 */
export function EvidenceBanner() {
  const screen = useScreen();
  const text = runStrings.value.evidence;
  if (getAccusedNodesAtDisplayedTime(screen).nodes.length === 0) return null;
  const { description, isRevealed } = describeAccusedNodes(screen);
  return (
    <section class="panel evidence" aria-label={text.title}>
      <h2>{text.title}</h2>
      <p role="status">
        <span aria-hidden="true">✗</span> {description}
      </p>
      <Button
        kind="quiet"
        onClick={() => {
          screen.overlay.value = 'evidence';
        }}
      >
        {isRevealed ? text.show : text.showWho}
      </Button>
    </section>
  );
}
