import { type Box, centreBox, getCentre, interpolate, type Point, type Size } from '../shapes.js';
import { measureCardHeight } from './card.js';

/* The layout depends only on the number of nodes and the panel's size, so nodes never move. */

type DetailLevel = Size & {
  /** The number of rows in a card's page, or null for a mark without text. */
  readonly rowCount: number | null;
  /** The shortest distance between two cards in which messages can still be seen travelling. */
  readonly minGap: number;
};

export type ClusterLayout = {
  readonly rowCount: number | null;
  /** The shortest distance between two cards. */
  readonly gap: number;
  /** Clockwise, from the top left or the top. */
  readonly boxes: readonly Box[];
};

function defineLevel(width: number, rowCount: number, minGap: number, extraHeight = 0): DetailLevel {
  return { width, height: measureCardHeight(rowCount) + extraHeight, rowCount, minGap };
}

/** The levels of detail, highest first. */
const levels: readonly DetailLevel[] = [
  defineLevel(190, 2, 110, 9),
  defineLevel(156, 2, 70, 7),
  defineLevel(136, 2, 56, 5),
  defineLevel(128, 2, 30),
  defineLevel(116, 1, 18),
  defineLevel(104, 1, 10),
  defineLevel(84, 0, 10),
  defineLevel(64, 0, 4),
  { width: 24, height: 18, rowCount: null, minGap: 3 },
];
const smallest: DetailLevel = { width: 15, height: 12, rowCount: null, minGap: 0 };

/** The places of few nodes, as fractions of the distance that a card can move within the panel. */
const polygons: readonly (readonly (readonly [x: number, y: number])[])[] = [
  [],
  [[0.5, 0.5]],
  [
    [0, 0.5],
    [1, 0.5],
  ],
  [
    [0.5, 0],
    [1, 1],
    [0, 1],
  ],
  [
    [0, 0],
    [1, 0],
    [1, 1],
    [0, 1],
  ],
  [
    [0.5, 0],
    [1, 0.48],
    [0.87, 1],
    [0.13, 1],
    [0, 0.48],
  ],
];
/** A larger panel leaves a margin, so that the cards stay a group. */
const maxSize = { width: 530, height: 340 };
/** Leaves space for the cards' borders. */
const inset = 2;
const ringSampleCount = 72;

/** Returns the most detailed layout of `count` nodes that fits a panel. */
export function layOutCluster(count: number, panel: Box): ClusterLayout {
  const limit = count < polygons.length ? maxSize : panel;
  const area = centreBox(getCentre(panel), {
    width: Math.min(panel.width, limit.width) - 2 * inset,
    height: Math.min(panel.height, limit.height) - 2 * inset,
  });
  for (const level of levels) {
    const layout = arrange(count, area, level);
    if (level.width <= area.width && level.height <= area.height && layout.gap >= level.minGap) return layout;
  }
  return arrange(count, area, smallest);
}

function arrange(count: number, area: Box, level: DetailLevel): ClusterLayout {
  const { width, height, rowCount } = level;
  const range = { width: area.width - width, height: area.height - height };
  const places = polygons[count]?.map(([x, y]) => ({ x, y })) ?? placeOnRing(count, range, level);
  const boxes = places.map(({ x, y }) => ({
    x: area.x + x * range.width,
    y: area.y + y * range.height,
    width,
    height,
  }));
  const gaps = boxes.flatMap((a, i) => boxes.slice(0, i).map((b) => measureGap(a, b)));
  return { rowCount, boxes, gap: Math.min(Number.MAX_SAFE_INTEGER, ...gaps) };
}

/** Spaces cards evenly on a rounded ring. A card takes its width where the ring is level, and its height where it is steep. */
function placeOnRing(count: number, range: Size, { width, height, minGap }: DetailLevel): readonly Point[] {
  const bulge = (value: number): number => 0.5 + (Math.sign(value) * Math.abs(value) ** 0.8) / 2;
  let [length, previous] = [0, { x: 0.5, y: 0 }];
  const samples = Array.from({ length: ringSampleCount + 1 }, (_, i) => {
    const angle = (2 * Math.PI * i) / ringSampleCount;
    const point = { x: bulge(Math.sin(angle)), y: bulge(-Math.cos(angle)) };
    length += Math.max(
      (Math.abs(point.x - previous.x) * range.width) / (width + minGap),
      (Math.abs(point.y - previous.y) * range.height) / (height + minGap),
    );
    previous = point;
    return { point, along: length };
  });
  return Array.from({ length: count }, (_, i) => {
    const along = (length * i) / count;
    const next = samples.findIndex((sample) => sample.along > along);
    const [a, b] = [samples[next - 1], samples[next]];
    return a && b ? interpolate(a.point, b.point, (along - a.along) / (b.along - a.along)) : previous;
  });
}

/** Returns the distance between two boxes of equal size. It is negative if they overlap. */
function measureGap(a: Box, b: Box): number {
  const [x, y] = [Math.abs(a.x - b.x) - a.width, Math.abs(a.y - b.y) - a.height];
  return x > 0 && y > 0 ? Math.hypot(x, y) : Math.max(x, y);
}
