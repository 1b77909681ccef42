import type { Box } from './geometry.js';
import {
  computeLabelOffset,
  crownHeightRatio,
  type LayoutArea,
  lineHeightEm,
  minLabelWidthEm,
  type NodePlacement,
  outerRadiusRatio,
  type RingLayout,
} from './node-labels.js';
import { fitRing, maxNodeRadiusEm } from './ring-layout.js';

/**
 * The layout of a partitioned cluster: the position of every node, in node order, and a box around each
 * partition.
 */
export type PartitionLayout = { readonly ring: RingLayout; readonly boxes: readonly Box[] };

type Partition = {
  /** The indexes of the partition's nodes. */
  readonly nodes: readonly number[];
  /** The width that the label of each of those nodes needs, in CSS pixels. */
  readonly textWidths?: readonly number[];
  /** Whether the box ends with a line that counts the partition's clients. */
  readonly hasClients: boolean;
};

/** The gap between the boxes that enclose network partitions, in em. */
const gapEm = 0.6;
export const boxPaddingEm = 0.35;
/** The width of a title line such as `no quorum`, with margins. */
const minBoxWidthEm = 7;
const minBoxHeightEm = 5;
/** The width in em below which the title of a partition's box wraps onto a second line. */
const oneLineTitleEm = 11.5;

/** Returns whether the box is too narrow for its number of voters and its quorum status on one line. */
export function hasTwoLineTitle({ left, right }: Box, fontPx: number): boolean {
  return right - left < oneLineTitleEm * fontPx;
}

/** Lays out one box per network partition, in the number of rows that makes the nodes most legible. */
export function layOutPartitions(partitions: readonly Partition[], area: LayoutArea): PartitionLayout {
  const layouts = partitions.map((_, i) => layOutInRows(partitions, i + 1, area));
  const titled = layouts.filter(({ boxes }) =>
    boxes.every(({ left, right }) => right - left >= minBoxWidthEm * area.fontPx),
  );
  const [first, ...others] = titled.length > 0 ? titled : layouts;
  if (first === undefined) throw new Error('Cannot lay out an empty list of partitions.');
  return others.reduce((best, each) => (rateLegibility(each) > rateLegibility(best) ? each : best), first);
}

/**
 * Returns a layout's legibility score: the node radius, doubled if every label has space for the node's
 * state.
 */
function rateLegibility({ ring }: PartitionLayout): number {
  return ring.disc * (ring.places.every(({ stateLines }) => stateLines > 0) ? 2 : 1);
}

function layOutInRows(partitions: readonly Partition[], perRow: number, area: LayoutArea): PartitionLayout {
  const { width, height, fontPx } = area;
  const grid = Array.from({ length: Math.ceil(partitions.length / perRow) }, (_, row) =>
    partitions.slice(row * perRow, (row + 1) * perRow),
  );
  const rows = divide(height, grid, (row) => Math.max(...row.map(weigh)), minBoxHeightEm, fontPx);
  const boxed = rows.flatMap(({ item: row, start: top, end: bottom }) =>
    divide(width, row, weigh, minBoxWidthEm, fontPx).map(({ item, start: left, end: right }) => ({
      ...item,
      box: { left, right, top, bottom },
    })),
  );
  // All nodes have the same size, so the fullest box determines it.
  const disc = Math.min(...boxed.map((each) => layOutInBox(each, fontPx, maxNodeRadiusEm * fontPx).disc));
  const places: NodePlacement[] = [];
  for (const partition of boxed)
    for (const [i, place] of layOutInBox(partition, fontPx, disc).places.entries())
      places[partition.nodes[i] ?? 0] = place;
  return { ring: { ...area, disc, places }, boxes: boxed.map(({ box }) => box) };
}

/** Returns a partition's share of the spare space. One or two nodes need little, because they fit in a line. */
function weigh({ nodes }: Partition): number {
  return nodes.length > 2 ? nodes.length : 0.6;
}

/**
 * Divides a length into one span per item, with gaps between them. Each span gets `minEm` if that fits, and
 * the remaining length is shared in proportion to `weightOf`.
 */
function divide<Item>(
  length: number,
  items: readonly Item[],
  weightOf: (item: Item) => number,
  minEm: number,
  fontPx: number,
): readonly { readonly item: Item; readonly start: number; readonly end: number }[] {
  const gap = gapEm * fontPx;
  const available = length - gap * (items.length - 1);
  const base = Math.min(minEm * fontPx, available / items.length);
  const perWeight = (available - base * items.length) / items.reduce((sum, item) => sum + weightOf(item), 0);
  let end = -gap;
  return items.map((item) => {
    const start = end + gap;
    end = start + base + perWeight * weightOf(item);
    return { item, start, end };
  });
}

function layOutInBox(
  partition: Partition & { readonly box: Box },
  fontPx: number,
  maxDisc: number,
): RingLayout {
  const { box, nodes, textWidths = [], hasClients } = partition;
  const [padding, line] = [boxPaddingEm * fontPx, lineHeightEm * fontPx];
  const left = box.left + padding;
  const top = box.top + padding + line * (hasTwoLineTitle(box, fontPx) ? 2 : 1) + padding;
  const bottom = box.bottom - padding - (hasClients ? line + padding / 2 : 0);
  const area = { width: box.right - padding - left, height: bottom - top, fontPx };
  const ring = fitRing(nodes.length, area, maxDisc, textWidths) ?? layOutGrid(nodes.length, area, maxDisc);
  return { ...ring, places: ring.places.map((place) => ({ ...place, x: place.x + left, y: place.y + top })) };
}

/** Lays out node discs in rows, with only their names below. Used where a box is too small for a ring. */
function layOutGrid(count: number, area: LayoutArea, maxDisc: number): RingLayout {
  const { width, height, fontPx } = area;
  const nameHeight = lineHeightEm * fontPx + computeLabelOffset('below', 0);
  const discIn = (columns: number): number => {
    const rowHeight = height / Math.ceil(count / columns);
    const byHeight = (rowHeight - nameHeight) / (outerRadiusRatio + crownHeightRatio);
    return Math.min(maxDisc, width / columns / 2 / outerRadiusRatio, byHeight);
  };
  const maxColumns = Math.max(1, Math.min(count, Math.floor(width / (0.75 * minLabelWidthEm * fontPx))));
  const [columns = 1] = Array.from({ length: maxColumns }, (_, i) => i + 1).sort(
    (a, b) => discIn(b) - discIn(a),
  );
  const disc = Math.max(1, discIn(columns));
  const rows = Math.ceil(count / columns);
  const labelWidth = width / columns;
  const places = Array.from({ length: count }, (_, i): NodePlacement => {
    const row = Math.floor(i / columns);
    const left = (width - Math.min(columns, count - row * columns) * labelWidth) / 2;
    return {
      x: left + ((i % columns) + 0.5) * labelWidth,
      y: (row * height) / rows + disc * crownHeightRatio,
      label: 'below',
      labelWidth,
      stateLines: 0,
    };
  });
  return { ...area, disc, places };
}
