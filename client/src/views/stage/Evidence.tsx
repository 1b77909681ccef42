import type { Evidence as EvidencePiece } from '../../api/types.js';
import { runStrings } from '../../strings/index.js';
import { localAt } from '../model/clock.js';
import { accusedOf } from '../model/evidence.js';
import { Button } from '../parts/Button.js';
import { type Screen, useScreen } from '../screen.js';
import { behindMs } from './safety-shown.js';

/**
 * Returns the nodes that the evidence accuses of equivocation in the displayed run, as of the displayed time.
 */
export function liesOf(screen: Screen): ReturnType<typeof accusedOf> {
  const { run } = screen.app.status.value;
  const past = screen.store.past.shown.value;
  const isThen = (each: EvidencePiece): boolean =>
    past === null || localAt(past.view.clock, finderOf(each), each.atMs + behindMs(screen)) <= past.localMs;
  return accusedOf(screen.app.evidence.value.filter((each) => each.run === run && isThen(each)));
}

/** Returns the node that detected the conflict, whose clock timestamps the evidence. */
function finderOf(told: EvidencePiece): string {
  return told.kind === 'signed' ? told.foundBy : told.hearings[1].by;
}

/**
 * Describes the accused nodes in a sentence. It names them only if they have been revealed, which
 * `isRevealed` indicates.
 */
export function sayLies(screen: Screen): { readonly said: string; readonly isOpen: boolean } {
  const { kind, nodes } = liesOf(screen);
  const liars = screen.app.room.value?.liars ?? [];
  const isOpen = nodes.every((id) => liars.some(({ node, revealed }) => revealed && node === id));
  const names = isOpen ? nodes.map((id) => screen.nameOf(id)) : null;
  return { said: runStrings.value.evidence.summaries[kind](names, nodes.length), isOpen };
}

/**
 * Announces that a node has equivocated, and renders nothing without evidence. The node's name stays hidden
 * until it is revealed or a user opens the evidence, so that the class can work it out.
 */
export function Evidence() {
  const screen = useScreen();
  const text = runStrings.value.evidence;
  if (liesOf(screen).nodes.length === 0) return null;
  const { said, isOpen } = sayLies(screen);
  return (
    <section class="panel evidence" aria-label={text.title}>
      <h2>{text.title}</h2>
      <p role="status">
        <span aria-hidden="true">✗</span> {said}
      </p>
      <Button
        kind="quiet"
        onClick={() => {
          screen.overlay.value = 'evidence';
        }}
      >
        {isOpen ? text.show : text.showWho}
      </Button>
    </section>
  );
}
