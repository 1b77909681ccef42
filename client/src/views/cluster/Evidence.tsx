import type { Evidence as EvidencePiece } from '../../api/types.js';
import { runStrings } from '../../strings/index.js';
import { localTimeOfEvent } from '../model/clock.js';
import { accusedNodesOf } from '../model/evidence.js';
import { Button } from '../parts/Button.js';
import { type Screen, useScreen } from '../screen.js';
import { simulationLagMs } from './displayed-safety.js';

/**
 * Returns the nodes that the evidence accuses of equivocation in the displayed run, as of the displayed time.
 */
export function accusedAtDisplayedTime(screen: Screen): ReturnType<typeof accusedNodesOf> {
  const { run } = screen.app.status.value;
  const past = screen.store.past.shown.value;
  const isThen = (each: EvidencePiece): boolean =>
    past === null ||
    localTimeOfEvent(past.view.clock, finderOf(each), each.atMs + simulationLagMs(screen)) <= past.localMs;
  return accusedNodesOf(screen.app.evidence.value.filter((each) => each.run === run && isThen(each)));
}

/** Returns the node that detected the conflict, whose clock timestamps the evidence. */
function finderOf(evidence: EvidencePiece): string {
  return evidence.kind === 'signed' ? evidence.foundBy : evidence.claims[1].reportedBy;
}

/**
 * Describes the accused nodes in a sentence. It names them only if they have been revealed, which
 * `isRevealed` indicates.
 */
export function describeAccusedNodes(screen: Screen): {
  readonly description: string;
  readonly isRevealed: boolean;
} {
  const { kind, nodes } = accusedAtDisplayedTime(screen);
  const byzantineNodes = screen.app.room.value?.byzantineNodes ?? [];
  const isRevealed = nodes.every((id) =>
    byzantineNodes.some(({ node, revealed }) => revealed && node === id),
  );
  const names = isRevealed ? nodes.map((id) => screen.nameOf(id)) : null;
  return { description: runStrings.value.evidence.summaries[kind](names, nodes.length), isRevealed };
}

/**
 * Announces that a node has equivocated, and renders nothing without evidence. The node's name stays hidden
 * until it is revealed or a user opens the evidence, so that the class can work it out.
 */
export function EvidenceBanner() {
  const screen = useScreen();
  const text = runStrings.value.evidence;
  if (accusedAtDisplayedTime(screen).nodes.length === 0) return null;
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
