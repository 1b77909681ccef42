import { type Box, boxesOverlap, distanceToBox, type Point, segmentCrossesBox } from './geometry.js';

/** The space in which nodes are laid out. Lengths are in CSS pixels. */
export type LayoutArea = { readonly width: number; readonly height: number; readonly fontPx: number };

type LabelSide = 'below' | 'above' | 'left' | 'right';

/** A node's position, and the space that its label may use. */
export type NodePlacement = Point & {
  readonly label: LabelSide;
  readonly labelWidth: number;
  /** The horizontal offset of a label above or below the node. Positive values move it to the right. */
  readonly labelShift?: number;
  /** Maximum number of lines below the name that describe the node's state. */
  readonly stateLines: number;
};

export type RingLayout = LayoutArea & {
  /** The radius of the circle that represents a node. */
  readonly disc: number;
  /** The nodes' positions in order, clockwise from the top. */
  readonly places: readonly NodePlacement[];
};

export const lineHeightEm = 1.25;
export const minLabelWidthEm = 5.6;
const maxLabelWidthEm = 16;
const maxStateLines = 3;
/** The radius of the outermost ring around a node, as a multiple of the radius of its circle. */
export const outerRadiusRatio = 1.38;
/** The distance from a leader's centre to the top of its crown, as a multiple of the radius of its circle. */
export const crownHeightRatio = 1.85;
const labelGapPx = 4;
/** The smallest gap between a label and a link or another label beside it. */
const minGapEm = 0.25;

/**
 * The SVG `text-anchor` for a label on each side of a node. It is set as an attribute because Chromium can
 * keep the alignment of a CSS class after the class is removed.
 */
const labelAnchors = { left: 'end', right: 'start', above: 'middle', below: 'middle' } as const;

/** Returns the distance from a node's centre to its label. A label above leaves space for a crown. */
export function computeLabelOffset(side: LabelSide, disc: number): number {
  const beside = outerRadiusRatio + 0.15;
  return (
    disc * { above: crownHeightRatio, below: outerRadiusRatio, left: beside, right: beside }[side] +
    labelGapPx
  );
}

/**
 * Returns where to draw a label of `lines` lines, relative to its node: the text anchor, and the top of the
 * first line.
 */
export function locateLabel(side: LabelSide, lines: number, { disc, fontPx }: RingLayout) {
  const offset = computeLabelOffset(side, disc);
  const height = lines * lineHeightEm * fontPx;
  const x = { left: -offset, right: offset, above: 0, below: 0 }[side];
  const top = { left: -height / 2, right: -height / 2, above: -offset - height, below: offset }[side];
  return { x, top, anchor: labelAnchors[side] };
}

/** Returns the box that a node's label may fill. */
export function computeLabelBox(place: NodePlacement, ring: RingLayout): Box {
  const lines = 1 + place.stateLines;
  const { x, top, anchor } = locateLabel(place.label, lines, ring);
  const left =
    place.x + x + (place.labelShift ?? 0) - place.labelWidth * { start: 0, middle: 0.5, end: 1 }[anchor];
  return {
    left,
    right: left + place.labelWidth,
    top: place.y + top,
    bottom: place.y + top + lines * lineHeightEm * ring.fontPx,
  };
}

/**
 * Positions each node's label so that it touches no node, link or other label, and widens it as far as
 * possible. Labels that are too narrow for their text (`textWidths`) are widened first. Returns null if some
 * label does not fit.
 */
export function placeLabels(
  centres: readonly Point[],
  area: LayoutArea,
  disc: number,
  stateLines: number,
  textWidths: readonly number[],
): RingLayout | null {
  const places: NodePlacement[] = [];
  const ring = { ...area, disc, places };
  const labelWidth = minLabelWidthEm * area.fontPx;
  const placeIfClear = (i: number, place: NodePlacement, gapEm = minGapEm): boolean => {
    const others = places.filter((_, j) => j !== i);
    const isClear = isLabelClear(place, centres, { ...ring, places: others }, gapEm);
    if (isClear) places[i] = place;
    return isClear;
  };
  for (const [i, centre] of centres.entries()) {
    const sides = listOutwardSides(centre, centres);
    if (!sides.some((label) => placeIfClear(i, { ...centre, label, labelWidth, stateLines }))) return null;
  }
  // The labels grow in turns, so that neighbours share the space between them.
  const widenUpTo = (limitOf: (i: number) => number, gapEm: number): void => {
    for (let em = minLabelWidthEm; em <= maxLabelWidthEm; em += 0.5)
      for (const [i, place] of places.entries())
        if (place.labelWidth < Math.min(em * area.fontPx, limitOf(i)))
          listWiderLabels(place, em * area.fontPx).some((wider) => placeIfClear(i, wider, gapEm));
  };
  widenUpTo((i) => textWidths[i] ?? 0, minGapEm);
  // Optional details must not make two labels read as one line.
  widenUpTo(() => Infinity, 1);
  for (let lines = stateLines + 1; stateLines > 0 && lines <= maxStateLines; lines++)
    for (const [i, place] of places.entries()) placeIfClear(i, { ...place, stateLines: lines });
  return ring;
}

/** Returns the ways to widen a label: evenly or, if it is above or below its node, to one side only. */
function listWiderLabels(place: NodePlacement, labelWidth: number): readonly NodePlacement[] {
  const half = (labelWidth - place.labelWidth) / 2;
  const shifts = labelAnchors[place.label] === 'middle' ? [0, half, -half] : [0];
  return shifts.map((shift) => ({ ...place, labelWidth, labelShift: (place.labelShift ?? 0) + shift }));
}

/** Returns the sides of a node on which its label may go, beginning with the one that faces outwards most. */
function listOutwardSides({ x, y }: Point, centres: readonly Point[]): readonly LabelSide[] {
  const dx = centres.reduce((sum, other) => sum + x - other.x, 0);
  const dy = centres.reduce((sum, other) => sum + y - other.y, 0);
  const horizontal = dx < -1 ? 'left' : 'right';
  const [vertical, opposite] = dy < -1 ? (['above', 'below'] as const) : (['below', 'above'] as const);
  return Math.abs(dx) > 2 * Math.abs(dy) + 1
    ? [horizontal, vertical, opposite]
    : [vertical, horizontal, opposite];
}

/**
 * Returns the box that other labels must stay out of. A label above its node needs a gap on top, or it would
 * read as a continuation of the label above it.
 */
function computeReservedBox(place: NodePlacement, ring: RingLayout): Box {
  const box = computeLabelBox(place, ring);
  return place.label === 'above' ? { ...box, top: box.top - ring.fontPx / 2 } : box;
}

/**
 * Returns whether a label is inside the area, clear of the nodes, their crowns and links, and at least `gapEm`
 * from the labels beside it.
 */
function isLabelClear(
  place: NodePlacement,
  centres: readonly Point[],
  ring: RingLayout,
  gapEm: number,
): boolean {
  const { disc, width, height, fontPx } = ring;
  const box = computeLabelBox(place, ring);
  if (box.left < -0.01 || box.right > width + 0.01 || box.top < -0.01 || box.bottom > height + 0.01)
    return false;
  const pad = (inner: Box, em: number): Box => ({
    ...inner,
    left: inner.left - em * fontPx,
    right: inner.right + em * fontPx,
  });
  const padded = pad(box, minGapEm);
  const reserved = pad(computeReservedBox(place, ring), gapEm);
  const crownOf = ({ x, y }: Point): Box => ({
    left: x - disc * 0.35,
    right: x + disc * 0.35,
    top: y - disc * crownHeightRatio,
    bottom: y - disc,
  });
  return (
    ring.places.every((other) => !boxesOverlap(reserved, computeReservedBox(other, ring))) &&
    centres.every(
      (centre, i) =>
        distanceToBox(centre, box) > disc * outerRadiusRatio &&
        !boxesOverlap(box, crownOf(centre)) &&
        centres.slice(i + 1).every((other) => !segmentCrossesBox(centre, other, padded)),
    )
  );
}

/**
 * Returns the indexes of the nodes whose names fit into the diagram without overlapping a node or an earlier
 * name. `widths` has the width of each name in CSS pixels.
 */
export function chooseLegibleNames(ring: RingLayout, widths: readonly number[]): readonly number[] {
  const chosen = new Map<number, Box>();
  for (const [i, place] of ring.places.entries()) {
    const labelWidth = Math.min(place.labelWidth, widths[i] ?? 0) + 2 * labelGapPx;
    const box = computeLabelBox({ ...place, labelWidth }, ring);
    if (box.left < 0 || box.right > ring.width) continue;
    const coversNode = ring.places.some((other) => distanceToBox(other, box) < ring.disc);
    if (!coversNode && ![...chosen.values()].some((other) => boxesOverlap(box, other))) chosen.set(i, box);
  }
  return [...chosen.keys()];
}

/** Returns whether a box overlaps no node's circle or label. */
export function isBoxClearOfNodes(ring: RingLayout, box: Box): boolean {
  return ring.places.every(
    (place) =>
      distanceToBox(place, box) > ring.disc * outerRadiusRatio &&
      !boxesOverlap(box, computeLabelBox(place, ring)),
  );
}
