import type { Panel } from '../figure.js';
import {
  type Box,
  centreBox,
  clamp,
  drawBox,
  drawLine,
  drawPath,
  drawText,
  estimateWidth,
  getDirection,
  lineHeight,
  type Point,
  type Shape,
  type Tone,
} from '../shapes.js';
import { figureText } from '../text.js';
import type { Actor } from './actor.js';
import { type Arrow, drawArrow } from './arrow.js';
import { drawMark } from './card.js';

export type TreeNode = Actor & {
  /** The round in which the message arrived, 0 at the root. Nodes without one are drawn below the tree. */
  readonly round?: number | undefined;
  /** The node that sent the first copy. A node with a parent but no round was missed, and repaired later. */
  readonly parent?: string | undefined;
};

export type Tree = {
  readonly title: string;
  /** The colour of the message. */
  readonly tone: Tone;
  readonly nodes: readonly TreeNode[];
  /** The copies other than each node's first. Those that have arrived are duplicates. */
  readonly otherCopies: readonly Arrow[];
  /** The number of rounds to reserve. */
  readonly rounds: number;
  /** Whether forwarding has ended, so that the remaining nodes count as missed. */
  readonly isOver: boolean;
};

type Spot = Point & { readonly radius: number; readonly showsName: boolean };

const headerHeight = 3 * lineHeight + 4;
const footerHeight = 58;
const bend = 26;
/** Maximum number of names in the tree or below it. More would hide the branches. */
const maxNames = 12;
const radii = { min: 2, max: 11 };

/** Returns a panel that shows how one message has spread, with a column for each round. Names appear if they fit. */
export function tree(spec: Tree): Panel {
  return { minSize: { width: 340, height: 250 }, draw: (box) => drawTree(spec, box) };
}

function drawTree(spec: Tree, box: Box): readonly Shape[] {
  const { nodes, otherCopies, isOver } = spec;
  const columns = listColumns(spec);
  const outside = nodes.filter(({ round }) => round === undefined);
  const spots = placeColumns(columns, box);
  const getParentX = ({ parent = '' }: TreeNode) => spots.get(parent)?.x ?? box.x + box.width;
  for (const [id, spot] of placeFooter(
    outside.toSorted((a, b) => getParentX(a) - getParentX(b)),
    box,
  ))
    spots.set(id, spot);
  const drawCopy = (arrow: Arrow): readonly Shape[] => {
    const [from, to] = [spots.get(arrow.from), spots.get(arrow.to)];
    if (from === undefined || to === undefined) return [];
    const ends = [getEdge(from, to), getEdge(to, from)] as const;
    return arrow.fate === 'delivered' && arrow.tone === undefined
      ? [drawDuplicate(...ends)]
      : drawArrow(arrow, ...ends);
  };
  const drawNode = (node: TreeNode): readonly Shape[] => {
    const spot = spots.get(node.id);
    if (spot === undefined) return [];
    const { x, y, radius } = spot;
    const box = centreBox(spot, { width: 2 * radius, height: 1.6 * radius });
    const tone = node.round === undefined && node.parent === undefined ? undefined : spec.tone;
    return [
      ...drawMark({ ...node, tone }, box),
      ...(isOver && tone === undefined ? [drawBox(box, 'thick', 'fault', 2)] : []),
      ...(spot.showsName ? [drawText(node.name, { x, y: y + radius + lineHeight / 2 + 1 })] : []),
    ];
  };
  // A lost copy's cross would lie on the repair that takes the same link.
  const isReplaced = ({ from, to }: Arrow) => outside.some(({ id, parent }) => id === to && parent === from);
  return [
    // A hostile node could report more copies than there are links.
    ...otherCopies
      .slice(0, nodes.length ** 2)
      .filter((arrow) => !isReplaced(arrow))
      .flatMap(drawCopy),
    ...nodes.flatMap((node) =>
      drawCopy({
        id: node.id,
        from: node.parent ?? '',
        to: node.id,
        fate: 'delivered',
        tone: node.round === undefined ? 'plain' : spec.tone,
      }),
    ),
    ...nodes.flatMap(drawNode),
    ...drawHeader(spec, columns.length, box),
    ...drawFooterLabel(outside, isOver, box),
  ];
}

/** Draws a faint curve, because a straight line within a row or a column would be hidden. */
function drawDuplicate(from: Point, to: Point): Shape {
  const { x, y } = getDirection(from, to);
  const control = `${(from.x + to.x) / 2 - y * bend} ${(from.y + to.y) / 2 + x * bend}`;
  // The path returns along itself, so that it has no area to fill.
  return drawPath(
    `M${from.x} ${from.y}Q${control} ${to.x} ${to.y}Q${control} ${from.x} ${from.y}`,
    'tint',
    'muted',
  );
}

/** Groups the nodes by round, in the order of their parents so that no branches cross. */
function listColumns({ nodes, rounds }: Tree): readonly (readonly TreeNode[])[] {
  // Rounds come from other tabs, and no true round exceeds the number of nodes.
  const getColumn = ({ round }: TreeNode) =>
    round === undefined ? -1 : clamp(Math.trunc(round) || 0, 0, nodes.length);
  const last = Math.max(rounds, ...nodes.map(getColumn));
  const columns: (readonly TreeNode[])[] = [];
  for (let i = 0; i <= last; i++) {
    const getRank = ({ parent }: TreeNode) => columns.at(-1)?.findIndex(({ id }) => id === parent) ?? 0;
    columns.push(nodes.filter((node) => getColumn(node) === i).sort((a, b) => getRank(a) - getRank(b)));
  }
  return columns;
}

function placeColumns(columns: readonly (readonly TreeNode[])[], box: Box): Map<string, Spot> {
  const [width, height] = [box.width / columns.length, box.height - headerHeight - footerHeight];
  const rowHeight = height / Math.max(...columns.map(({ length }) => length));
  const radius = clamp(Math.min(width / 4, rowHeight / 2 - 1.5), radii.min, radii.max);
  const showsName = rowHeight >= 2 * radius + lineHeight && doNamesFit(columns.flat(), width);
  return new Map(
    columns.flatMap((column, i) =>
      column.map(({ id }, row) => {
        const y = box.y + headerHeight + ((row + 0.5) * height) / column.length;
        return [id, { x: box.x + (i + 0.5) * width, y, radius, showsName }] as const;
      }),
    ),
  );
}

function placeFooter(nodes: readonly TreeNode[], box: Box): readonly (readonly [string, Spot])[] {
  const width = Math.min(64, box.width / nodes.length);
  const radius = clamp(width / 2 - 1.5, radii.min, radii.max - 2);
  const showsName = doNamesFit(nodes, width);
  const y = box.y + box.height - (showsName ? 2 : 1.3) * lineHeight - radius - 1;
  return nodes.map(({ id }, i) => [
    id,
    { x: box.x + box.width / 2 + (i - (nodes.length - 1) / 2) * width, y, radius, showsName },
  ]);
}

function doNamesFit(nodes: readonly TreeNode[], width: number): boolean {
  return nodes.length <= maxNames && nodes.every(({ name }) => estimateWidth(name) + 4 <= width);
}

function getEdge(spot: Spot, towards: Point): Point {
  const { x, y } = getDirection(spot, towards);
  return { x: spot.x + x * (spot.radius + 2), y: spot.y + y * (spot.radius + 2) };
}

function drawHeader(
  { title, tone: valueTone, nodes, otherCopies }: Tree,
  columnCount: number,
  box: Box,
): readonly Shape[] {
  const text = figureText.value.tree;
  const at = (x: number, line: number): Point => ({
    x: box.x + x,
    y: box.y + (line + 0.5) * (lineHeight + 1),
  });
  const first = text.first(
    nodes.filter(({ parent, round }) => parent !== undefined && round !== undefined).length,
  );
  const duplicates = otherCopies.filter(({ fate }) => fate === 'delivered').length;
  const drawKey = (label: string, x: number, tone: Tone) => [
    drawLine(at(x, 1), at(x + 16, 1), tone === 'muted' ? 'tint' : 'line', tone),
    drawText(label, at(x + 22, 1), { align: 'start', tone }),
  ];
  const width = box.width / columnCount;
  const numbered = Array.from({ length: columnCount }, (_, i) => i).filter(
    (i) =>
      i > 0 &&
      (columnCount - i) % Math.ceil(20 / width) === 0 &&
      (i + 0.5) * width > estimateWidth(text.round) + 10,
  );
  return [
    drawText(title, at(2, 0), { align: 'start', isBold: true }),
    ...drawKey(first, 2, valueTone),
    ...(duplicates > 0 ? drawKey(text.duplicate(duplicates), 140, 'muted') : []),
    drawText(text.round, at(2, 2), { align: 'start', tone: 'muted' }),
    ...numbered.map((i) => drawText(`${i}`, at((i + 0.5) * width, 2), { tone: 'muted' })),
  ];
}

function drawFooterLabel(nodes: readonly TreeNode[], isOver: boolean, box: Box): readonly Shape[] {
  const text = figureText.value.tree;
  const at = { x: box.x + box.width / 2, y: box.y + box.height - lineHeight / 2 };
  const repaired = nodes.filter(({ parent }) => parent !== undefined).length;
  if (repaired > 0) return [drawText(text.repaired(repaired, nodes.length), at, { isBold: true })];
  if (!isOver) return [drawText(text.waiting(nodes.length), at, { tone: 'muted' })];
  return [
    drawText(text.missed(nodes.length), at, { tone: nodes.length > 0 ? 'fault' : 'plain', isBold: true }),
  ];
}
