import {
  type Box,
  centreBox,
  estimateWidth,
  getCentre,
  getDirection,
  lineHeight,
  type Point,
  type Shape,
} from '../shapes.js';
import { type Arrow, drawArrow, locateLoss } from './arrow.js';
import { drawLabels, type Route } from './label-placement.js';
import { drawLinkButton, drawLinks, type Link, locateCross } from './link.js';
import { drawTravellers } from './travellers.js';

/** The links and messages between actors. */
export type Traffic = {
  /** Arrows of actors that are not in the panel are skipped. Use `sequence` for more than two per link. */
  readonly arrows?: readonly Arrow[] | undefined;
  /** Omits the labels for which there is no free space. */
  readonly mayOmitLabels?: boolean;
  readonly links?: readonly Link[];
  /** How far along a cut link its cross is, as a fraction from the first actor. The default is the middle. */
  readonly crossAt?: number;
};

/** An actor's shapes, and the box at whose edge its links end. */
export type PlacedActor = { readonly id: string; readonly box: Box; readonly shapes: readonly Shape[] };

/** Distance between parallel arrows. */
const laneWidth = 14;
/** Distance between a card and the end of an arrow. */
const arrowGap = 4;
const crossSize = { width: 8, height: 8 };

/** Draws actors with their links, messages and labels, above `background`. No label covers an actor or other text. */
export function drawTraffic(
  { arrows = [], links = [], crossAt = 0.5, mayOmitLabels }: Traffic,
  actors: readonly PlacedActor[],
  bounds: Box,
  background: readonly Shape[] = [],
): readonly Shape[] {
  const boxes = new Map(actors.map(({ id, box }) => [id, box]));
  const still = arrows.filter(({ travelsAs }) => travelsAs === undefined);
  const routes = arrows.flatMap((arrow): readonly Route[] => {
    const [from, to] = [boxes.get(arrow.from), boxes.get(arrow.to)];
    if (from === undefined || to === undefined || from === to) return [];
    if (arrow.travelsAs !== undefined) return [{ arrow, offset: 0, ...connect(from, to, 0, 0) }];
    const offset = getLaneOffset(arrow, still) * Math.min(1, from.height / 28);
    return [{ arrow, offset, ...connect(from, to, offset, arrowGap) }];
  });
  const drawn = routes.filter(({ arrow }) => arrow.travelsAs === undefined);
  const lines = links.flatMap((link) => {
    const [a, b] = link.ends.map((id) => boxes.get(id));
    return a === undefined || b === undefined ? [] : { crossAt, ...link, ...connect(a, b, 0, 0) };
  });
  const foreground = actors.flatMap(({ shapes }) => shapes);
  const obstacles = [
    ...lines
      .filter(({ fault }) => mayOmitLabels && fault === 'cut')
      .map((line) => centreBox(locateCross(line), crossSize)),
    ...drawn.flatMap(({ arrow, from, to }) =>
      arrow.fate === 'lost' ? centreBox(locateLoss(from, to), crossSize) : [],
    ),
    ...boxes.values(),
    ...[...background, ...foreground].flatMap((shape) => {
      if (shape.type === 'target') return shape.box;
      const isLoose = shape.type === 'text' && !shape.isEnclosed && shape.align === undefined;
      return isLoose ? centreBox(shape, { width: estimateWidth(shape.text), height: lineHeight }) : [];
    }),
  ];
  const labels = drawLabels(drawn, obstacles, bounds, mayOmitLabels);
  const labelBoxes = labels.flatMap((shape) => (shape.type === 'target' ? shape.box : []));
  return [
    ...background,
    ...drawLinks(lines),
    ...drawn.flatMap(({ arrow, from, to }) => drawArrow(arrow, from, to)),
    ...drawTravellers(routes, [...boxes.values(), ...labelBoxes], bounds),
    ...foreground,
    ...lines.flatMap(drawLinkButton),
    ...labels,
  ];
}

/** Returns how far an arrow is to the right of the line between its actors. */
function getLaneOffset(arrow: Arrow, all: readonly Arrow[]): number {
  const parallel = all.filter(
    ({ from, to }) => [from, to].includes(arrow.from) && [from, to].includes(arrow.to),
  );
  const lane = parallel.indexOf(arrow) - (parallel.length - 1) / 2;
  return (parallel[0]?.from === arrow.from ? lane : -lane) * laneWidth;
}

/** Returns the part of the line between the centres of two boxes that is at least `gap` outside both. */
function connect(a: Box, b: Box, offset: number, gap: number): Pick<Route, 'from' | 'to'> {
  const direction = getDirection(getCentre(a), getCentre(b));
  const leave = (box: Box, sign: number): Point => {
    const centre = getCentre(box);
    const start = { x: centre.x - direction.y * offset, y: centre.y + direction.x * offset };
    const measure = (axis: 'x' | 'y', extent: number): number => {
      const step = sign * direction[axis];
      return Math.abs(step) < 1e-6
        ? Number.POSITIVE_INFINITY
        : (centre[axis] + Math.sign(step) * (extent / 2 + gap) - start[axis]) / step;
    };
    const distance = sign * Math.min(measure('x', box.width), measure('y', box.height));
    return { x: start.x + direction.x * distance, y: start.y + direction.y * distance };
  };
  return { from: leave(a, 1), to: leave(b, -1) };
}
