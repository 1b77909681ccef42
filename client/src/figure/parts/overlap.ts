import type { Panel } from '../figure.js';
import { type Box, centreBox, drawBox, drawText, getCentre, type Shape, type Tone } from '../shapes.js';
import type { Actor } from './actor.js';
import { drawCard, layOutPage, measureCardHeight } from './card.js';

export type OverlapSet = {
  readonly label: string;
  readonly tone: Tone;
  readonly ids: readonly string[];
  /** A quorum is shaded, and a smaller set has a dashed outline. */
  readonly isQuorum: boolean;
};

export type Overlap = {
  /** Actors that are in neither set are skipped. */
  readonly actors: readonly Actor[];
  readonly sets: readonly [OverlapSet, OverlapSet];
  readonly sharedLabel: string;
  /** Lines under the diagram. */
  readonly notes?: readonly { readonly text: string; readonly tone: Tone }[];
};

const labelHeight = 26;
const maxSize = { width: 540, height: 310 };
/** The fraction of the width that belongs to only one set. */
const sideFraction = 0.31;
const maxCardWidth = 116;
const gap = 6;

/** Returns a Venn diagram of two sets of nodes, such as quorums. */
export function overlap({ actors, sets: [a, b], sharedLabel, notes = [] }: Overlap): Panel {
  const select = (isInA: boolean, isInB: boolean) =>
    actors.filter(({ id }) => a.ids.includes(id) === isInA && b.ids.includes(id) === isInB);
  const draw = (bounds: Box): readonly Shape[] => {
    const box = centreBox(getCentre(bounds), {
      width: Math.min(maxSize.width, bounds.width - 4),
      height: Math.min(maxSize.height, bounds.height - 4),
    });
    const { x } = getCentre(box);
    const side = sideFraction * box.width;
    const size = { width: box.width - side, height: box.height - (1 + notes.length) * labelHeight };
    const bottom = box.y + labelHeight + size.height;
    const cards = { y: box.y + 2 * labelHeight - gap, height: size.height - 2 * labelHeight + gap };
    return [
      ...drawSet(a, { ...box, ...size }, box.y + labelHeight / 2),
      ...drawSet(b, { x: box.x + side, y: box.y + labelHeight, ...size }, bottom - labelHeight / 2),
      drawText(sharedLabel, { x, y: box.y + 1.5 * labelHeight }),
      ...drawCards(select(true, false), { ...cards, x: box.x, width: side }),
      ...drawCards(select(true, true), { ...cards, x: box.x + side, width: box.width - 2 * side }),
      ...drawCards(select(false, true), { ...cards, x: box.x + size.width, width: side }),
      ...notes.map(({ text, tone }, i) =>
        drawText(text, { x, y: bottom + (i + 0.65) * labelHeight }, { tone, isBold: true }),
      ),
    ];
  };
  return { minSize: { width: 310, height: 180 + notes.length * labelHeight }, draw };
}

function drawSet({ label, tone, isQuorum }: OverlapSet, box: Box, labelY: number): readonly Shape[] {
  const paints = isQuorum ? (['tint', 'thick'] as const) : (['dashed-line'] as const);
  return [
    ...paints.map((paint) => drawBox(box, paint, tone, 14)),
    drawText(label, { x: getCentre(box).x, y: labelY }, { tone, isBold: true }),
  ];
}

function drawCards(actors: readonly Actor[], box: Box): readonly Shape[] {
  const width = Math.min(maxCardWidth, box.width - 2 * gap);
  const wanted = Math.max(1, ...actors.map((actor) => layOutPage(actor, width).rowCount));
  // Too many cards for their region keep only their strips.
  const fits = actors.length * (measureCardHeight(wanted) + gap) <= box.height + 3 * gap;
  const rowCount = fits ? wanted : 0;
  const height = measureCardHeight(rowCount);
  const { x, y: middle } = getCentre(box);
  return actors.flatMap((actor, i) => {
    const y = middle + (i - (actors.length - 1) / 2) * (height + gap);
    return drawCard(
      actor,
      centreBox({ x, y }, { width, height }),
      fits ? layOutPage(actor, width, rowCount) : undefined,
    );
  });
}
