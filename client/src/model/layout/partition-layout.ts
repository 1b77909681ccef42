import {
  type Box,
  gapPx,
  labelWidthEm,
  layOutRing,
  leaderIconHeightRatio,
  maxNodeRadiusEm,
  type NodePlacement,
  nodeOuterRadiusRatio,
  type RingLayout,
} from './geometry.js';

/**
 * The layout of a partitioned cluster: the position of every node, in node order, and a box around each
 * partition.
 */
export type PartitionLayout = { readonly ring: RingLayout; readonly boxes: readonly Box[] };

export type LayoutArea = { readonly width: number; readonly height: number; readonly fontPx: number };

/** The gap between the boxes that enclose network partitions, in em. */
const gapEm = 1;
const paddingEm = 0.5;
const minDiscEm = 0.9;
const titleEm = 2.4;
/** The width of a title line such as `no quorum`, with margins. */
const titleWidthEm = 8.6;
const footEm = 1.9;
/** The width in em below which the title of a partition's box wraps onto a second line. */
const oneLineTitleEm = 13;
export const titleLineHeightEm = 1.3;

/** Returns whether the box is too narrow for its number of voters and its quorum status on one line. */
export function hasTwoLineTitle({ left, right }: Box, fontPx: number): boolean {
  return right - left < oneLineTitleEm * fontPx;
}

/**
 * Lays out one box per network partition, in the arrangement that lets the nodes be drawn largest.
 * `partitions` holds node indexes, and lengths are in CSS pixels.
 */
export function layOutPartitions(
  partitions: readonly (readonly number[])[],
  room: LayoutArea,
  crowned: ReadonlySet<number>,
): PartitionLayout {
  const layouts = partitions.map((_, i) => inRows(partitions, i + 1, room, crowned));
  const titled = layouts.filter(({ boxes }) =>
    boxes.every(({ left, right }) => right - left >= titleWidthEm * room.fontPx),
  );
  const [first, ...others] = titled.length > 0 ? titled : layouts;
  if (first === undefined) throw new Error('Cannot lay out an empty list of partitions.');
  return others.reduce((best, each) => (each.ring.disc > best.ring.disc ? each : best), first);
}

function inRows(
  partitions: readonly (readonly number[])[],
  rows: number,
  room: LayoutArea,
  crowned: ReadonlySet<number>,
): PartitionLayout {
  const { width, height, fontPx } = room;
  const gap = gapEm * fontPx;
  const perRow = Math.ceil(partitions.length / rows);
  const tall = (height - gap * (rows - 1)) / rows;
  const boxes = partitions.map((partition, i): Box => {
    const row = Math.floor(i / perRow);
    const inRow = partitions.slice(row * perRow, (row + 1) * perRow);
    const share = (width - gap * (inRow.length - 1)) / sum(inRow.map(weightOf));
    const before = inRow.slice(0, i - row * perRow);
    const left = sum(before.map(weightOf)) * share + gap * before.length;
    const top = row * (tall + gap);
    return { left, right: left + weightOf(partition) * share, top, bottom: top + tall };
  });
  const rings = partitions.map((partition, i) => ringIn(boxes[i], partition, fontPx, crowned));
  const places: NodePlacement[] = [];
  for (const [i, partition] of partitions.entries())
    for (const [j, node] of partition.entries()) {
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
  partition: readonly number[],
  fontPx: number,
  crowned: ReadonlySet<number>,
): RingLayout {
  const left = box.left + paddingEm * fontPx;
  const top = box.top + (titleEm + (hasTwoLineTitle(box, fontPx) ? titleLineHeightEm : 0)) * fontPx;
  const width = box.right - left - paddingEm * fontPx;
  const height = box.bottom - top - footEm * fontPx;
  const own = new Set(partition.flatMap((node, i) => (crowned.has(node) ? [i] : [])));
  const labels = (['each-below', 'turned', 'beside'] as const).slice(0, partition.length === 2 ? 2 : 3);
  const roomy = layOutRing(partition.length, width, height, fontPx, own, labels);
  // Drop the state labels if keeping them would make the discs too small.
  const isTiny = roomy.disc < minDiscEm * fontPx;
  const ring = isTiny || roomy.isCrowded ? layOutGrid(partition.length, width, height, fontPx) : roomy;
  return { ...ring, places: ring.places.map((place) => ({ ...place, x: place.x + left, y: place.y + top })) };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, each) => all + each, 0);
}

/** The height of a one-line name, in em. */
const nameEm = 1.5;

/**
 * Lays out node discs in rows, as large as possible and with only their names below. Used where a box is too
 * narrow for a ring.
 */
function layOutGrid(count: number, width: number, height: number, fontPx: number): RingLayout {
  const discIn = (columns: number): number => {
    const rows = Math.ceil(count / columns);
    const tall = (height / rows - nameEm * fontPx - gapPx) / (nodeOuterRadiusRatio + leaderIconHeightRatio);
    return Math.min(maxNodeRadiusEm * fontPx, width / columns / 2 / nodeOuterRadiusRatio, tall);
  };
  const most = Math.max(1, Math.min(count, Math.floor(width / (labelWidthEm * fontPx))));
  const [columns = 1] = Array.from({ length: most }, (_, i) => i + 1).sort((a, b) => discIn(b) - discIn(a));
  const disc = Math.max(1, discIn(columns));
  const rows = Math.ceil(count / columns);
  const labelWidth = width / columns;
  const places = Array.from({ length: count }, (_, i): NodePlacement => {
    const row = Math.floor(i / columns);
    const inRow = Math.min(columns, count - row * columns);
    const left = (width - inRow * labelWidth) / 2;
    return {
      x: left + ((i % columns) + 0.5) * labelWidth,
      y: (row * height) / rows + disc * leaderIconHeightRatio,
      label: 'below',
      labelWidth,
    };
  });
  return { width, height, fontPx, disc, isCrowded: true, places };
}
