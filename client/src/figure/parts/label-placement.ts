import {
  type Box,
  centreBox,
  getCentre,
  getDirection,
  interpolate,
  measureDistance,
  measureOverlap,
  moveInside,
  type Point,
  type Shape,
} from '../shapes.js';
import { type Arrow, drawLabel, listLabelLines, measureLabel } from './arrow.js';

/** An arrow with its end points. `offset` is how far it is to the right of the middle of its link. */
export type Route = {
  readonly arrow: Arrow;
  readonly from: Point;
  readonly to: Point;
  readonly offset: number;
};

/** A position for a label. Its `cost` is roughly the area that it hides. */
type Candidate = { readonly route: Route; readonly arrow: Arrow; readonly box: Box; readonly cost: number };

/** Positions along an arrow, best first. */
const fractions = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
/** Distances from an arrow at which a label that is wider than the gap between two cards is tried. */
const clearances = [20, 32, 44, 56, 68, 80];
/** The highest cost at which a label is repeated on another arrow. */
const maxRepeatCost = 15;
/** Maximum number of equal messages that may each have a label. */
const maxRepeats = 3;

/**
 * Draws each distinct label where it hides least, and repeats it on equal messages that have space for it. With
 * `mayOmit`, a label that would cover an obstacle or another label, or be misread, is left out.
 */
export function drawLabels(
  routes: readonly Route[],
  obstacles: readonly Box[],
  bounds: Box,
  mayOmit = false,
): readonly Shape[] {
  const chosen: Candidate[] = [];
  const strokes = new Map(routes.map((route) => [route, sampleRoute(route)]));
  const findBest = (among: readonly Route[], shorten = (arrow: Arrow) => arrow): Candidate | undefined => {
    const taken = [...obstacles, ...chosen.map(({ box }) => box)];
    let best: Candidate | undefined;
    for (const route of among) {
      // A label may cover the middle of its own arrow, but not the ends.
      const lines = [...strokes].flatMap(([other, boxes]) =>
        other === route ? boxes.toSpliced(2, boxes.length - 5) : boxes,
      );
      const arrow = shorten(route.arrow);
      for (const [rank, box] of listPositions(
        { ...route, arrow },
        bounds,
        mayOmit ? [] : clearances,
      ).entries()) {
        if (best !== undefined && best.cost <= rank / 2) break;
        const covered = sumOverlaps(box, taken);
        if (mayOmit && (covered > 0 || isMisleading(box, route, routes))) continue;
        const cost = rank / 2 + 10 * covered + sumOverlaps(box, lines);
        if (best === undefined || cost < best.cost) best = { route, arrow, box, cost };
      }
    }
    return best;
  };
  const texts = [...new Set(routes.map(getText))].filter((text) => text !== '');
  const groups = texts.map((text) => routes.filter((route) => getText(route) === text));
  for (const group of groups.toSorted((a, b) => a.length - b.length)) {
    const tried = group.slice(0, 2 * maxRepeats);
    const best = findBest(tried) ?? findBest(tried, dropValue);
    if (best !== undefined) chosen.push(best);
  }
  for (const route of groups.filter(({ length }) => length <= maxRepeats).flat()) {
    const best = chosen.some((each) => each.route === route) ? undefined : findBest([route]);
    if (best !== undefined && best.cost <= maxRepeatCost) chosen.push(best);
  }
  return chosen.flatMap(({ arrow, box }) => drawLabel(arrow, box));
}

/** A label such as "Append #2, tea" can lose its value, because its colour repeats that. A fault keeps its label. */
function dropValue(arrow: Arrow): Arrow {
  return typeof arrow.tone === 'number' ? { ...arrow, label: arrow.label?.split(', ')[0] } : arrow;
}

function getText({ arrow }: Route): string {
  return listLabelLines(arrow).join();
}

/** Returns whether a label would seem to belong to a different message, because it is clearly closer to that one. */
function isMisleading(box: Box, own: Route, routes: readonly Route[]): boolean {
  const measure = ({ from, to }: Route): number => measureDistance(getCentre(box), from, to);
  const limit = measure(own) - box.height / 2;
  return routes.some((other) => measure(other) < limit && getText(other) !== getText(own));
}

/**
 * Returns positions on an arrow, touching it and, as a last resort, clear of the cards at its ends. One of two parallel
 * arrows prefers its outer side.
 */
function listPositions(
  { arrow, from, to, offset }: Route,
  bounds: Box,
  extras: readonly number[],
): readonly Box[] {
  const size = measureLabel(listLabelLines(arrow));
  const direction = getDirection(from, to);
  const distance = (Math.abs(direction.y) * size.width + Math.abs(direction.x) * size.height) / 2;
  const place = (fraction: number, shift: number): Box => {
    const { x, y } = interpolate(from, to, fraction);
    return moveInside(centreBox({ x: x - direction.y * shift, y: y + direction.x * shift }, size), bounds);
  };
  const sides = offset === 0 ? [-1, 1] : [Math.sign(offset)];
  return [
    ...[...(offset === 0 ? [0] : []), ...sides].flatMap((side) =>
      fractions.map((at) => place(at, side * distance)),
    ),
    ...[...sides, ...(offset === 0 ? [] : [-Math.sign(offset)])].flatMap((side) =>
      extras.map((extra) => place(0.5, side * (distance + extra))),
    ),
  ];
}

/** Approximates an arrow by small boxes. */
function sampleRoute({ from, to }: Route): readonly Box[] {
  return Array.from({ length: 11 }, (_, i) =>
    centreBox(interpolate(from, to, i / 10), { width: 7, height: 7 }),
  );
}

function sumOverlaps(box: Box, others: readonly Box[]): number {
  return others.reduce((sum, other) => sum + measureOverlap(box, other), 0);
}
