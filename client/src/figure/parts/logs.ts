import { redact } from '../../ui/redaction/redact.js';
import type { Panel } from '../figure.js';
import {
  type Box,
  centreBox,
  drawBox,
  drawCircle,
  drawPath,
  drawText,
  getCentre,
  lineHeight,
  type Point,
  type Shape,
  type Tone,
  truncate,
} from '../shapes.js';
import { figureText } from '../text.js';
import { type Detail, drawDetail } from './details.js';

export type LogCell = {
  /** The entry's command, or undefined if the position is empty. */
  readonly text?: string | undefined;
  /** The command alone, if `text` may also include a term. */
  readonly value?: string | undefined;
  readonly tone?: Tone | undefined;
  /** Whether the node knows that the entry is committed. */
  readonly isCommitted?: boolean;
  /** Whether the node has not reported this position, so that `text` is only a placeholder. */
  readonly isUnknown?: boolean;
  /** Whether the state machine has skipped the entry as a duplicate. */
  readonly isSkipped?: boolean;
  /** The name of an entry that the protocol has added itself, such as "no-op". */
  readonly kind?: string | undefined;
  /** Present for a configuration entry, as in "+ Lea". Consecutive ones can share a column. */
  readonly memberChanges?: readonly string[] | undefined;
  /** Identifies the entry across nodes if its position does not, as under a broadcast without total order. */
  readonly id?: string;
  /** Whether another node has committed something else in this entry's place. Its column gets a red frame. */
  readonly isConflicting?: boolean;
  /** Draws a frame around the position that the step is about. */
  readonly isMarked?: boolean;
  /** The entry that was here before, drawn with a strikethrough. */
  readonly overwritten?: string | undefined;
  /** Where to mark the leader's matchIndex and nextIndex for this node, as fractions of the cell's width. */
  readonly matchAt?: number | undefined;
  readonly nextAt?: number | undefined;
};

export type LogRow = {
  readonly name: string;
  readonly isCrashed?: boolean;
  readonly isSelf?: boolean;
  readonly cells: readonly LogCell[];
  /** Shown after the last column, such as the state that results from the log. */
  readonly note?: Detail | undefined;
};

export type Logs = {
  readonly rows: readonly LogRow[];
  /** The number of positions, or their headings. Reserve all that the lesson will fill. */
  readonly columns: number | readonly string[];
  /** The heading of the first column. The default is "index". */
  readonly heading?: string;
  /** What a filled cell means. By default, the node knows that it is committed. Null omits the line. */
  readonly legend?: string | null;
  /** Reserves a line in each row for overwritten and skipped entries. */
  readonly hasHistory?: boolean;
  /** Draws the cells' marks of matchIndex and nextIndex, which the caller must explain. */
  readonly showsProgress?: boolean;
  readonly noteWidth?: number;
  /** The width of each column, if they differ. A column that is too narrow for text shows only colours. */
  readonly widths?: readonly number[];
  readonly nameWidth?: number;
};

const cellWidths = { min: 62, max: 96 };
const cellHeight = 19;
export const logRowHeight = cellHeight + 2.5;
const minTextWidth = 24;
/** The extra width of a column in which overwritten entries stand beside their replacements. */
export const overwrittenWidth = 42;

/** Returns a panel with a row of numbered entries for each node, as in Figure 6 of the Raft paper. */
export function logs(spec: Logs): Panel {
  const {
    rows,
    columns,
    noteWidth = 0,
    nameWidth = 60,
    widths,
    heading = figureText.value.index,
    legend = getDefaultLegend(rows),
  } = spec;
  const headings =
    typeof columns === 'number' ? Array.from({ length: columns }, (_, i) => `${i + 1}`) : columns;
  const fixed = { width: nameWidth + noteWidth, height: (legend === null ? 1 : 2) * lineHeight };
  const minRowHeight = spec.hasHistory ? cellHeight + lineHeight + 3 : logRowHeight;
  const sumWidths = (count: number, cellWidth: number): number =>
    widths?.slice(0, count).reduce((sum, width) => sum + width, 0) ?? count * cellWidth;
  const getSize = (cellWidth: number, rowHeight: number) => ({
    width: fixed.width + sumWidths(headings.length, cellWidth),
    height: fixed.height + rows.length * rowHeight,
  });
  const draw = (bounds: Box): readonly Shape[] => {
    const width = Math.min(cellWidths.max, (bounds.width - fixed.width) / headings.length);
    const rowHeight = Math.min(minRowHeight + 12, (bounds.height - fixed.height) / rows.length);
    const height = cellHeight + (rowHeight - minRowHeight) / 2;
    const box = centreBox(getCentre(bounds), getSize(width, rowHeight));
    const getX = (column: number): number => box.x + nameWidth + sumWidths(column, width);
    const drawRow = (
      { name, isCrashed, isSelf = false, cells, note }: LogRow,
      row: number,
    ): readonly Shape[] => {
      const y = box.y + lineHeight + row * rowHeight + 1;
      const tone = isCrashed ? 'fault' : 'plain';
      const getBox = (i: number): Box => ({ x: getX(i) + 2, y, width: getX(i + 1) - getX(i) - 4, height });
      return [
        ...drawDetail({ text: name, isBold: true, isBadge: isSelf, tone }, { x: box.x, y: y + height / 2 }),
        ...headings.flatMap((_, i) => drawMarkedCell(cells[i] ?? {}, getBox(i), spec)),
        ...(spec.showsProgress ? cells.flatMap((cell, i) => drawProgress(cell, getBox(i))) : []),
        ...(note === undefined ? [] : drawDetail(note, { x: getX(headings.length) + 6, y: y + height / 2 })),
      ];
    };
    const y = box.y + lineHeight / 2 - 1.5;
    const drawHeading = (text: string, i: number): readonly Shape[] => {
      const centre = { x: (getX(i) + getX(i + 1)) / 2, y };
      if (!rows.some(({ cells }) => cells[i]?.isConflicting))
        return [drawText(text, centre, { tone: 'muted' })];
      const frame = {
        x: getX(i),
        y: box.y + 1,
        width: getX(i + 1) - getX(i),
        height: lineHeight + (rows.length - 1) * rowHeight + height + 2,
      };
      return [
        drawBox(frame, 'thick', 'fault', 5),
        drawText(text, { ...centre, y: y + 2 }, { tone: 'fault', isBold: true }),
      ];
    };
    const committed = rows.flatMap(({ cells }) => cells).find(({ isCommitted }) => isCommitted);
    return [
      drawText(heading, { x: box.x, y }, { align: 'start', tone: 'muted' }),
      ...headings.flatMap(drawHeading),
      ...rows.flatMap(drawRow),
      ...(legend !== null && committed !== undefined ? drawLegend(legend, box) : []),
    ];
  };
  return { minSize: getSize(cellWidths.min, minRowHeight), draw };
}

/** Returns logs as text for a screen reader. `firstIndex` is the number of the first column. */
export function describeLogRows(rows: readonly LogRow[], firstIndex = 1): string {
  const { crashed, overwrittenEntry } = figureText.value;
  const lines = rows.map(({ name, isCrashed, note, cells }) => {
    const entries = cells.flatMap(({ text, overwritten }, i) => [
      text && `${firstIndex + i}: ${text}`,
      overwritten && overwrittenEntry(overwritten),
    ]);
    return [name, isCrashed && crashed, note?.text, ...entries].filter(Boolean).join(', ');
  });
  return redact(lines.join('. '));
}

function getDefaultLegend(rows: readonly LogRow[]): string {
  const isPast = rows.some(({ isCrashed, cells }) => isCrashed && cells.some((cell) => cell.isCommitted));
  return figureText.value[isPast ? 'wasKnownCommitted' : 'knownCommitted'];
}

function drawMarkedCell(cell: LogCell, box: Box, spec: Logs): readonly Shape[] {
  const frame = centreBox(getCentre(box), { width: box.width + 4, height: box.height + 4 });
  const { text, overwritten } = cell;
  if (box.width < minTextWidth) return drawCell(cell, box, spec).filter(({ type }) => type !== 'text');
  if (spec.widths !== undefined && text !== undefined && overwritten !== undefined)
    return [
      ...drawCell({ overwritten }, { ...box, width: overwrittenWidth - 2 }, spec),
      ...drawCell(cell, { ...box, x: box.x + overwrittenWidth, width: box.width - overwrittenWidth }, spec),
    ];
  return [...drawCell(cell, box, spec), ...(cell.isMarked ? [drawBox(frame, 'thick', 'plain', 6)] : [])];
}

function drawProgress(
  { matchAt, nextAt, text, overwritten }: LogCell,
  { x, y, width, height }: Box,
): readonly Shape[] {
  const getX = (fraction: number): number => x - 2 + fraction * (width + 4);
  // A mark inside an entry goes below the text.
  const getY = (fraction: number): number =>
    y + ((text ?? overwritten) === undefined || Number.isInteger(fraction) ? height / 2 : height + 2);
  return [
    ...(matchAt === undefined ? [] : [drawMatchIndex({ x: getX(matchAt), y: getY(matchAt) })]),
    ...(nextAt === undefined ? [] : [drawNextIndex({ x: getX(nextAt), y: getY(nextAt) })]),
  ];
}

/** Draws the dot that follows the last entry that a leader knows a follower to have. */
export function drawMatchIndex(centre: Point): Shape {
  return drawCircle(centre, 2.4, 'solid');
}

/** Draws the arrow that points at the next entry that a leader will send to a follower. */
export function drawNextIndex({ x, y }: Point): Shape {
  return drawPath(`M${x} ${y + 4}v-8m-3 3l3-3l3 3`, 'line');
}

function drawCell(
  { text, tone = 1, isCommitted, isUnknown, isSkipped = false, overwritten, kind, isConflicting }: LogCell,
  box: Box,
  { hasHistory, widths }: Logs,
): readonly Shape[] {
  const centre = getCentre(box);
  const struck = (at: number) =>
    drawText(
      truncate(overwritten ?? '', box.width),
      { x: centre.x, y: at },
      // In a cluster's logs, red is reserved for a violation.
      { tone: widths === undefined ? 'fault' : 'muted', isStruck: true },
    );
  if (text === undefined)
    return [drawBox(box, 'wash', 'muted'), ...(overwritten === undefined ? [] : [struck(centre.y)])];
  if ((kind !== undefined || (isSkipped && !hasHistory)) && isCommitted && !isConflicting)
    return [drawBox(box, 'tint', tone), drawText(truncate(text, box.width), centre, { tone })];
  const shapes = [
    drawBox(box, isCommitted ? 'solid' : isUnknown ? 'guide' : 'dashed', isSkipped ? 'muted' : tone),
    drawText(truncate(text, box.width), centre, {
      tone,
      on: isCommitted ? (isSkipped ? 'muted' : tone) : undefined,
      isBold: true,
    }),
  ];
  const y = box.y + box.height + lineHeight / 2 - 1;
  if (hasHistory && isSkipped) shapes.push(drawText(figureText.value.skipped, { x: centre.x, y }));
  else if (hasHistory && overwritten !== undefined) shapes.push(struck(y));
  else return shapes;
  return [drawBox({ ...box, height: box.height + lineHeight - 1 }, 'line', 'muted'), ...shapes];
}

function drawLegend(text: string, { x, y, height }: Box): readonly Shape[] {
  const middle = y + height - lineHeight / 2;
  return [
    drawBox({ x: x + 1, y: middle - 4, width: 12, height: 8 }, 'solid', 'muted', 2),
    drawText(text, { x: x + 19, y: middle }, { align: 'start', tone: 'muted' }),
  ];
}
