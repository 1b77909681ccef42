import type { Panel } from '../figure.js';
import {
  type Box,
  centreBox,
  clamp,
  drawBox,
  drawLine,
  drawText,
  getCentre,
  lineHeight,
  moveInside,
  type Point,
  type Shape,
  type Size,
  type Tone,
} from '../shapes.js';
import { figureText } from '../text.js';
import { type Actor, listLines } from './actor.js';
import type { Arrow } from './arrow.js';
import { drawCard, drawClient, layOutPage, measureCardHeight, measureClient } from './card.js';
import { drawTraffic, type PlacedActor, type Traffic } from './traffic.js';

/** The width of a card, and the number of rows that it reserves for its lines and its value. */
export type CardSize = { readonly width: number; readonly rowCount: number };

/** The centre of an actor, as fractions of the panel. The actor moves inwards until it is inside, so 0 and 1 are the edges. */
export type Place = Point & { readonly card?: CardSize };

export type Network = Pick<Traffic, 'arrows'> & {
  readonly actors: readonly (Actor & Place)[];
  /** The size of the cards whose places have none. A card grows if its lines need more rows. */
  readonly card?: CardSize;
  /** Numbers the labels in the order of `arrows`. Labels with the same first line share a number. */
  readonly isNumbered?: boolean;
  /** Pairs of actors whose link is cut. */
  readonly cuts?: readonly (readonly [string, string])[];
  /** The position of a vertical partition line, as a fraction of the width. */
  readonly partitionAt?: number | undefined;
  /** Draws that line as the grey trace of a partition that has healed. */
  readonly isHealed?: boolean;
  /** Shaded areas around sets of actors, such as quorums. */
  readonly regions?: readonly {
    readonly ids: readonly string[];
    readonly label: string;
    readonly tone: Tone;
    readonly isLabelBelow?: boolean;
  }[];
  readonly minSize?: Size;
};

/** Places for three nodes. The top corners remain free for a client. */
export const triangle = {
  top: { x: 0.5, y: 0.1 },
  left: { x: 0.13, y: 0.9 },
  right: { x: 0.87, y: 0.9 },
} as const satisfies Record<string, Place>;

const defaultCard: CardSize = { width: 120, rowCount: 2 };

/** Returns a panel of nodes and clients at given places, with labelled messages between them. */
export function network(spec: Network): Panel {
  const draw = (box: Box): readonly Shape[] => {
    const placed = spec.actors.map((actor) => placeActor(actor, actor.card ?? spec.card ?? defaultCard, box));
    const links = (spec.cuts ?? []).map((ends) => ({ ends, fault: 'cut' }) as const);
    const background = [...drawRegions(spec, placed, box), ...drawPartition(spec, box)];
    return drawTraffic({ arrows: listArrows(spec), links }, placed, box, background);
  };
  return {
    minSize: spec.minSize ?? { width: 320, height: 224 },
    draw,
  };
}

function listArrows({ arrows = [], isNumbered }: Network): readonly Arrow[] {
  const getTitle = ({ label }: Arrow) => label?.split('\n')[0] ?? '';
  const titles = [...new Set(arrows.map(getTitle))].filter((title) => title !== '');
  if (!isNumbered || titles.length < 2) return arrows;
  return arrows.map((arrow) => ({
    ...arrow,
    label: arrow.label && `${titles.indexOf(getTitle(arrow)) + 1}. ${arrow.label}`,
  }));
}

function placeActor(actor: Actor & Place, { width: minWidth, rowCount }: CardSize, panel: Box): PlacedActor {
  const centre = { x: panel.x + actor.x * panel.width, y: panel.y + actor.y * panel.height };
  // A panel that is larger than a phone's gives its cards more padding, and a margin.
  const spare = { x: clamp((panel.width - 380) / 8, 0, 24), y: clamp((panel.height - 300) / 8, 0, 20) };
  const bounds = centreBox(getCentre(panel), {
    width: panel.width - spare.x,
    height: panel.height - 2 * spare.y,
  });
  const width = minWidth + Math.min(spare.x, minWidth / 5);
  const place = (size: Size): Box => moveInside(centreBox(centre, size), bounds);
  if (actor.isClient) {
    const box = place(measureClient(actor, listLines(actor)));
    return { id: actor.id, box, shapes: drawClient(actor, box, listLines(actor)) };
  }
  const page = layOutPage(actor, width, rowCount);
  // A card that outgrows its rows grows downwards, so that its name stays in place.
  const reserved = place({ width, height: measureCardHeight(rowCount) });
  const box = moveInside({ ...reserved, height: measureCardHeight(page.rowCount) }, panel);
  return { id: actor.id, box, shapes: drawCard(actor, box, page) };
}

function drawPartition({ partitionAt, isHealed }: Network, box: Box): readonly Shape[] {
  if (partitionAt === undefined) return [];
  const x = box.x + partitionAt * box.width;
  const [label, tone] = isHealed ? (['healed', 'muted'] as const) : (['partition', 'fault'] as const);
  const y = box.y + 0.45 * box.height;
  const paint = isHealed ? 'guide' : 'line';
  return [
    drawLine({ x, y: box.y }, { x, y: y - lineHeight / 2 }, paint, tone),
    drawText(figureText.value[label], { x, y }, { tone }),
    drawLine({ x, y: y + lineHeight / 2 }, { x, y: box.y + box.height }, paint, tone),
  ];
}

function drawRegions(
  { regions = [] }: Network,
  placed: readonly PlacedActor[],
  bounds: Box,
): readonly Shape[] {
  return regions.flatMap(({ ids, label, tone, isLabelBelow }, i) => {
    const boxes = placed.flatMap(({ id, box }) => (ids.includes(id) ? box : []));
    if (boxes.length === 0) return [];
    // Labels alternate between top and bottom, so that those of two overlapping regions do not collide.
    const isAbove = !(isLabelBelow ?? i % 2 === 1);
    const [above, below] = isAbove ? [lineHeight + 6, 4] : [4, lineHeight + 6];
    const x = Math.max(bounds.x, Math.min(...boxes.map((box) => box.x)) - 6);
    const y = Math.min(...boxes.map((box) => box.y)) - above;
    const width =
      Math.min(bounds.x + bounds.width, Math.max(...boxes.map((box) => box.x + box.width)) + 6) - x;
    const bottom = Math.max(...boxes.map((box) => box.y + box.height)) + below;
    const height = (isAbove ? Math.min(bounds.y + bounds.height, bottom) : bottom) - y;
    const at = { x: x + width / 2, y: isAbove ? y + above / 2 : y + height - below / 2 };
    return [drawBox({ x, y, width, height }, 'tint', tone, 12), drawText(label, at, { isBold: true })];
  });
}
