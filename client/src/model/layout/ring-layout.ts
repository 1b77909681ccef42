import { computeRingAngles, type Point } from './geometry.js';
import {
  computeLabelOffset,
  type LayoutArea,
  lineHeightEm,
  minLabelWidthEm,
  type NodePlacement,
  placeLabels,
  type RingLayout,
} from './node-labels.js';

/** Maximum number of nodes for which labels include the node's state. */
const maxDetailedNodes = 9;
/** Maximum ring size at which every node's name is drawn. Larger rings omit the names that do not fit. */
export const maxAlwaysLabelledNodes = 20;
export const maxNodeRadiusEm = 2.8;
/**
 * The label formats to try, best first. A format is used only if the node radius can be at least `minDiscEm`.
 */
const labelKinds = [
  { stateLines: 1, minDiscEm: 0.85 },
  { stateLines: 0, minDiscEm: 0.7 },
];
/** Maximum ratio between the two radii of the ellipse. */
const maxElongation = 2;

/**
 * Lays out `count` node circles on an ellipse, as large as their labels allow. `textWidths` has the width that
 * each node's label needs. Lengths are in CSS pixels.
 */
export function layOutRing(
  count: number,
  width: number,
  height: number,
  fontPx: number,
  textWidths: readonly number[] = [],
): RingLayout {
  const area = { width, height, fontPx };
  return fitRing(count, area, maxNodeRadiusEm * fontPx, textWidths) ?? layOutCompactRing(count, area);
}

/**
 * Returns a ring in which no link crosses a label, with the largest node radius up to `maxDisc`. Returns null
 * if the area is too small for one.
 */
export function fitRing(
  count: number,
  area: LayoutArea,
  maxDisc: number,
  textWidths: readonly number[],
): RingLayout | null {
  if (count > maxDetailedNodes) return null;
  for (const { stateLines, minDiscEm } of labelKinds) {
    const minDisc = Math.min(maxDisc, minDiscEm * area.fontPx);
    for (let disc = maxDisc; disc >= minDisc; disc *= 0.96) {
      // Messages need space to travel between neighbours, but small nodes give up some of it.
      const minDistance = disc * Math.min(5, 1 + (2.4 * disc) / area.fontPx);
      const ellipses = listEllipses(count, area, disc, stateLines)
        .filter((centres) => minNeighbourDistance(centres) >= minDistance)
        .sort((a, b) => minNeighbourDistance(b) - minNeighbourDistance(a));
      for (const centres of ellipses) {
        const ring = placeLabels(centres, area, disc, stateLines, textWidths);
        if (ring !== null) return ring;
      }
    }
  }
  return null;
}

/** The space between the outermost node centres and the edges of the area. */
type Margins = { readonly top: number; readonly bottom: number; readonly side: number };

/**
 * Returns candidate layouts, each a list of node centres on an ellipse. They differ in which edges of the
 * area have a margin for labels.
 */
function listEllipses(count: number, area: LayoutArea, disc: number, stateLines: number): Point[][] {
  const [crown, outer] = [computeLabelOffset('above', disc), computeLabelOffset('below', disc)];
  const labelWidth = minLabelWidthEm * area.fontPx;
  const labelHeight = (1 + stateLines) * lineHeightEm * area.fontPx;
  const margins = [Math.max(outer, labelWidth / 2), computeLabelOffset('left', disc) + labelWidth].flatMap(
    (side) => [
      { side, top: crown, bottom: outer + labelHeight },
      { side, top: crown + labelHeight, bottom: outer + labelHeight },
      { side, top: crown, bottom: outer },
    ],
  );
  // Four nodes form a square, and two form a row or a column.
  const rotations = count === 2 ? [Math.PI / 2, 0] : [count === 4 ? Math.PI / 4 : 0];
  return rotations.flatMap((rotation) =>
    margins
      .filter(({ side, top, bottom }) => 2 * side <= area.width && top + bottom <= area.height)
      .map((each) => placeOnEllipse(computeRingAngles(count, rotation), area, each)),
  );
}

/** Places a point at each angle of the largest ellipse that keeps the margins. */
function placeOnEllipse(angles: readonly number[], { width, height }: LayoutArea, margins: Margins): Point[] {
  const [highest, lowest] = [Math.min(...angles.map(Math.sin)), Math.max(...angles.map(Math.sin))];
  const freeHeight = height - margins.top - margins.bottom;
  const maxRadiusX = (width / 2 - margins.side) / Math.max(0.01, ...angles.map(Math.cos));
  const maxRadiusY = freeHeight / Math.max(0.01, lowest - highest);
  const radiusX = Math.min(maxRadiusX, maxRadiusY * maxElongation);
  const radiusY = Math.min(maxRadiusY, maxRadiusX * maxElongation);
  const centreY = margins.top + (freeHeight - radiusY * (highest + lowest)) / 2;
  return angles.map((angle) => ({
    x: width / 2 + radiusX * Math.cos(angle),
    y: centreY + radiusY * Math.sin(angle),
  }));
}

/** Lays out a ring for many nodes, with only a name beside each disc. */
function layOutCompactRing(count: number, area: LayoutArea): RingLayout {
  const { width, height, fontPx } = area;
  const perNode = (Math.min(width, height * 1.5) * 1.25) / Math.max(5, count);
  const maxDisc = Math.max(8, Math.min(maxNodeRadiusEm * fontPx, height * 0.08, perNode * 0.5));
  const [above, below] = [computeLabelOffset('above', maxDisc), computeLabelOffset('below', maxDisc)];
  const radiusY = Math.max(0, (height - above - below) / 2 - lineHeightEm * fontPx);
  const labelWidth = minLabelWidthEm * fontPx;
  const freeX = width / 2 - computeLabelOffset('left', maxDisc);
  // On a phone, many nodes would overlap if they left space for names beside them.
  const isSqueezed = count > maxAlwaysLabelledNodes && freeX - labelWidth < radiusY;
  const radiusX = Math.min(Math.max(0, freeX - (isSqueezed ? 0 : labelWidth)), radiusY * 2);
  const places = computeRingAngles(count).map((angle): NodePlacement => {
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
    const [vertical, horizontal] = [sin > 0 ? 'below' : 'above', cos < 0 ? 'left' : 'right'] as const;
    return {
      x: width / 2 + radiusX * cos,
      y: (height + above - below) / 2 + radiusY * sin,
      label: Math.abs(cos) < 0.25 ? vertical : horizontal,
      labelWidth,
      stateLines: 0,
    };
  });
  return { ...area, disc: Math.min(maxDisc, Math.max(20, minNeighbourDistance(places)) / 2.75), places };
}

/** Returns the smallest distance between neighbours on the ring. */
function minNeighbourDistance(places: readonly Point[]): number {
  if (places.length < 2) return Number.MAX_VALUE;
  const distances = places.map((place, i) => {
    const next = places[(i + 1) % places.length] ?? place;
    return Math.hypot(next.x - place.x, next.y - place.y);
  });
  return Math.min(...distances);
}

/**
 * Spreads items evenly over the arc that their angles span, keeping their order. The arc widens if
 * neighbours would be less than `minStep` radians apart.
 */
export function fanOutAngles<Item extends { readonly angle: number }>(
  items: readonly Item[],
  minStep: number,
): readonly Item[] {
  const total = (of: (angle: number) => number): number =>
    items.reduce((sum, { angle }) => sum + of(angle), 0);
  const mean = Math.atan2(total(Math.sin), total(Math.cos));
  const deviation = ({ angle }: Item): number => Math.atan2(Math.sin(angle - mean), Math.cos(angle - mean));
  const [first, last] = [Math.min(...items.map(deviation)), Math.max(...items.map(deviation))];
  const gaps = items.length - 1;
  const step = Math.max(minStep, (last - first) / Math.max(1, gaps));
  return items
    .toSorted((a, b) => deviation(a) - deviation(b))
    .map((item, i) => ({ ...item, angle: mean + (first + last) / 2 + (i - gaps / 2) * step }));
}
