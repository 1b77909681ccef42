import { type Box, type Place, type Ring, ringOf } from './geometry.js';
import { gridOf } from './grid.js';

/**
 * The layout of a partitioned cluster: the position of every node, in node order, and a box around each
 * partition.
 */
export type Archipelago = { readonly ring: Ring; readonly boxes: readonly Box[] };

export type Room = { readonly width: number; readonly height: number; readonly fontPx: number };

/**
 * Sizes in em: the gap between boxes, a box's padding, the minimum disc radius, and the heights of the title
 * and footer.
 */
const gapEm = 1;
const paddingEm = 0.5;
const leastDiscEm = 0.9;
const titleEm = 2.4;
/** The width of a bold title such as `2 of 5: too few`. */
const titleWidthEm = 8.6;
const footEm = 1.9;

/**
 * Lays out one box per partition, side by side or in rows, whichever gives larger discs. Each box's width
 * depends on its number of nodes. `partitions` holds node indexes, and lengths are in CSS pixels.
 */
export function islandPlaces(
  islands: readonly (readonly number[])[],
  room: Room,
  crowned: ReadonlySet<number>,
): Archipelago {
  const layouts = islands.map((_, i) => inRows(islands, i + 1, room, crowned));
  const titled = layouts.filter(({ boxes }) =>
    boxes.every(({ left, right }) => right - left >= titleWidthEm * room.fontPx),
  );
  const [first, ...others] = titled.length > 0 ? titled : layouts;
  if (first === undefined) throw new Error('Cannot lay out an empty list of partitions.');
  return others.reduce((best, each) => (each.ring.disc > best.ring.disc ? each : best), first);
}

function inRows(
  islands: readonly (readonly number[])[],
  rows: number,
  room: Room,
  crowned: ReadonlySet<number>,
): Archipelago {
  const { width, height, fontPx } = room;
  const gap = gapEm * fontPx;
  const perRow = Math.ceil(islands.length / rows);
  const tall = (height - gap * (rows - 1)) / rows;
  const boxes = islands.map((island, i): Box => {
    const row = Math.floor(i / perRow);
    const inRow = islands.slice(row * perRow, (row + 1) * perRow);
    const share = (width - gap * (inRow.length - 1)) / sum(inRow.map(weightOf));
    const before = inRow.slice(0, i - row * perRow);
    const left = sum(before.map(weightOf)) * share + gap * before.length;
    const top = row * (tall + gap);
    return { left, right: left + weightOf(island) * share, top, bottom: top + tall };
  });
  const rings = islands.map((island, i) => ringIn(boxes[i], island, fontPx, crowned));
  const places: Place[] = [];
  for (const [i, island] of islands.entries())
    for (const [j, node] of island.entries()) {
      const place = rings[i]?.places[j];
      if (place !== undefined) places[node] = place;
    }
  const disc = Math.min(...rings.map((ring) => ring.disc));
  const isCrowded = rings.some((ring) => ring.isCrowded);
  return { ring: { ...room, disc, isCrowded, places }, boxes };
}

/**
 * Returns the relative width of a partition's box. One or two nodes need little width, because they can be
 * stacked.
 */
function weightOf({ length }: readonly number[]): number {
  return length > 2 ? Math.max(2, length / 2.5) : 1.4;
}

function ringIn(
  box: Box = { left: 0, right: 0, top: 0, bottom: 0 },
  island: readonly number[],
  fontPx: number,
  crowned: ReadonlySet<number>,
): Ring {
  const left = box.left + paddingEm * fontPx;
  const top = box.top + titleEm * fontPx;
  const width = box.right - left - paddingEm * fontPx;
  const height = box.bottom - top - footEm * fontPx;
  const own = new Set(island.flatMap((node, i) => (crowned.has(node) ? [i] : [])));
  const labels = (['each-below', 'turned', 'beside'] as const).slice(0, island.length === 2 ? 2 : 3);
  const roomy = ringOf(island.length, width, height, fontPx, own, labels);
  // Drop the state labels if keeping them would make the discs too small.
  const isTiny = roomy.disc < leastDiscEm * fontPx;
  const ring = isTiny || roomy.isCrowded ? gridOf(island.length, width, height, fontPx) : roomy;
  return { ...ring, places: ring.places.map((place) => ({ ...place, x: place.x + left, y: place.y + top })) };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, each) => all + each, 0);
}
