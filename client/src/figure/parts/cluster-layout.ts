import { clamp, lineHeight, type Point, type Size } from '../shapes.js';
import { crownHeight, minValueRadius, nodeRadius } from './actor.js';
import { captionGap, type Place } from './network.js';

/*
 * Nodes stand on two facing arcs, with their captions outside. Each node has a slot of its own, so no caption can
 * cover another. The layout depends only on the number of nodes and the panel's size, so nodes never move.
 */

type DetailLevel = {
  readonly radius: number;
  /** The number of lines in a caption. */
  readonly lines: number;
  readonly minCaptionWidth: number;
};

export type ClusterLayout = DetailLevel & {
  /** The shortest distance between two circles. */
  readonly clearance: number;
  /** Clockwise, from the top left. */
  readonly places: readonly (Place & { readonly captionWidth: number })[];
};

/** The levels of detail, highest first. */
const levels: readonly DetailLevel[] = [
  { radius: nodeRadius, lines: 3, minCaptionWidth: 112 },
  { radius: minValueRadius, lines: 3, minCaptionWidth: 104 },
  { radius: minValueRadius, lines: 2, minCaptionWidth: 92 },
  { radius: 14, lines: 2, minCaptionWidth: 92 },
  { radius: 12, lines: 1, minCaptionWidth: 56 },
  { radius: 7, lines: 1, minCaptionWidth: 56 },
];
const axes = ['rows', 'columns'] as const;
const unlabelled: DetailLevel = { radius: 6, lines: 0, minCaptionWidth: 0 };

/** Minimum distance between two circles that show values, which leaves space for an arrow. */
const minLinkLength = 48;
const maxCaptionWidth = 140;
/** A corner of a triangle can move sideways by this fraction of the width without crowding another. */
const maxCornerShift = 0.1;

/** Returns the most detailed layout of `count` nodes that fits a panel. */
export function layOutCluster(count: number, size: Size): ClusterLayout {
  for (const level of levels) {
    const [best] = axes
      .map((axis) => arrange(count, size, level, axis))
      .filter(({ fits }) => fits)
      .sort((a, b) => b.clearance - a.clearance);
    if (best !== undefined) return best;
  }
  const layout = arrange(count, size, unlabelled, 'rows');
  // Only the viewer has a caption. At the steep ends of an arc, it would cover the next node.
  const places = layout.places.map((place) =>
    Math.abs(place.x - 0.5) > 0.45 ? ({ ...place, side: place.x < 0.5 ? 'right' : 'left' } as const) : place,
  );
  return { ...layout, places };
}

/** Returns the layout whose places, in order, are closest to the given ones. It may drop a caption's third line for that. */
export function adoptPlaces(given: readonly Point[], size: Size): ClusterLayout {
  const withValues = levels.filter(({ radius }) => radius >= minValueRadius);
  const alternatives = axes.flatMap(
    (axis) =>
      withValues.map((level) => arrange(given.length, size, level, axis)).find(({ fits }) => fits) ?? [],
  );
  return [layOutCluster(given.length, size), ...alternatives]
    .map((layout) => matchPlaces(layout, given))
    .reduce((best, each) => (each.error < best.error ? each : best));
}

/** Reorders a layout's places to minimize `error`, the sum of their squared distances from the given ones. */
function matchPlaces(layout: ClusterLayout, given: readonly Point[]) {
  const pairs = layout.places.map((place, i) => ({ place, wanted: given[i] ?? place }));
  const measure = (a: Point, b: Point): number => (a.x - b.x) ** 2 + (a.y - b.y) ** 2;
  for (let pass = 0; pass < pairs.length; pass += 1)
    for (const a of pairs)
      for (const b of pairs) {
        const current = measure(a.place, a.wanted) + measure(b.place, b.wanted);
        const swapped = measure(b.place, a.wanted) + measure(a.place, b.wanted);
        if (swapped < current) [a.place, b.place] = [b.place, a.place];
      }
  const isSameTriangle =
    pairs.length === 3 && pairs.every(({ place, wanted }) => Math.abs(place.x - wanted.x) < maxCornerShift);
  return {
    ...layout,
    places: pairs.map(({ place, wanted }) => (isSameTriangle ? { ...place, x: wanted.x } : place)),
    error: pairs.reduce((sum, { place, wanted }) => sum + measure(place, wanted), 0),
  };
}

function arrange(count: number, size: Size, level: DetailLevel, axis: 'rows' | 'columns') {
  const { radius, lines, minCaptionWidth } = level;
  const isRows = axis === 'rows';
  const isLarge = radius >= minValueRadius;
  // Only the many nodes of a broadcast have the smallest circles, and a broadcast has no leader.
  const crown = radius > 7 ? crownHeight : 0;
  const sideWidth = clamp(size.width / 5, minCaptionWidth, maxCaptionWidth);
  const margin = radius + captionGap + 3 + (isRows ? Math.max(1, lines) * lineHeight : sideWidth);
  const [length, depth] = isRows ? [size.width, size.height - crown] : [size.height - crown / 2, size.width];
  const larger = Math.ceil(count / 2);
  // A triangle and a pentagon point upwards.
  const firstCount = count === 3 ? 1 : larger;
  // The curve keeps a link between two nodes of one arc clear of the nodes between them.
  const bow =
    larger > 3
      ? (depth - 2 * margin) * 0.5 * (1 - 1.8 / larger)
      : Math.max(radius + 9, (depth - 2 * margin) / (count - 2));
  const places = Array.from({ length: count }, (_, i) => {
    const isFirst = i < firstCount;
    const [rank, total] = isFirst ? [i, firstCount] : [i - firstCount, count - firstCount];
    const slot = length / total;
    const share = (rank + 0.5) / total;
    const spread = total === 2 && count < 5 && isRows ? 1.2 : 1;
    const along = length * (0.5 + (share - 0.5) * spread * (isFirst === isRows ? 1 : -1));
    const inset = margin + (total < 3 ? 0 : (bow * getSag(share)) / getSag(0.5 / total));
    const across = isFirst ? inset : depth - inset;
    return isRows
      ? ({ x: along, y: crown + across, side: isFirst ? 'above' : 'below', captionWidth: slot - 4 } as const)
      : ({
          x: across,
          y: crown / 2 + along,
          side: isFirst ? 'left' : 'right',
          captionWidth: sideWidth,
        } as const);
  });
  if (!isRows) places.push(...places.splice(0, firstCount - 1));
  const clearance = findMinDistance(places) - 2 * radius;
  const minSlot = isRows ? minCaptionWidth + 4 : Math.max(lines * lineHeight, 2 * radius + crown);
  return {
    ...level,
    places: places.map((place) => ({ ...place, x: place.x / size.width, y: place.y / size.height })),
    clearance,
    fits:
      length / larger >= minSlot &&
      depth - 2 * margin > 4 * radius &&
      clearance >= (isLarge ? minLinkLength : crown + 1),
  };
}

/** Returns how far a semicircle of radius 1 is from its apex, at a fraction of its diameter. */
function getSag(share: number): number {
  return 1 - Math.sqrt(1 - (2 * share - 1) ** 2);
}

function findMinDistance(points: readonly Point[]): number {
  const distances = points.flatMap((a, i) => points.slice(0, i).map((b) => Math.hypot(a.x - b.x, a.y - b.y)));
  return Math.min(Number.MAX_SAFE_INTEGER, ...distances);
}
