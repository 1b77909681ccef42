import type { Panel } from '../figure.js';
import {
  type Box,
  centreBox,
  drawBox,
  drawCircle,
  drawLine,
  drawPath,
  drawText,
  estimateWidth,
  getCentre,
  lineHeight,
  type Shape,
  type Tone,
} from '../shapes.js';
import { figureText } from '../text.js';
import { type Actor, crownHeight, drawActor, listCaptionLines } from './actor.js';
import { type Arrow, drawArrow, listLabelLines } from './arrow.js';
import { type Detail, drawDetail, measureDetail } from './details.js';

/** Something that happens at one actor, such as a write to its disk. */
export type LocalEvent = Detail & { readonly at: string };

/** Messages and events that are drawn side by side. */
export type Row = readonly (Arrow | LocalEvent)[];

/** Consecutive rows on a shaded background: a phase, or the rows that a step is about. */
export type Band = { readonly rows: readonly Row[]; readonly tone: Tone; readonly label?: string };

export type Sequence = {
  readonly actors: readonly Actor[];
  /** What happened, oldest first. Empty rows are skipped. */
  readonly rows: readonly (Row | Band)[];
  /** The number of rows to reserve. If there are more, a note replaces the oldest. Eight fit the projector. */
  readonly rowCount: number;
  /** The number of caption lines to reserve, including the name. */
  readonly captionLines?: number;
  /** The width to reserve on the left for the labels of bands. */
  readonly gutterWidth?: number;
};

/** The horizontal position of each actor. */
type Lanes = ReadonlyMap<string, number>;
/** Text that is centred on `x` if its row has space there. */
type Label = { readonly x: number; readonly width: number; draw(x: number): readonly Shape[] };
/** An arrow between two lanes, with the text above it. */
type Span = { readonly arrow: Arrow; readonly from: number; readonly to: number; readonly text: string };

const radius = 10;
const captionTop = crownHeight + 2 * radius + 3;
const rowHeights = { min: 25, max: 44 };
const maxLaneWidth = 210;
/** The space beside an outer lane, as a fraction of the distance between two nodes. */
const margin = 0.36;
/** The space around a client's lane, relative to a node's. */
const clientScale = 0.7;
/** Vertical distance between concurrent arrows that would otherwise overlap. */
const stagger = 4;
const labelGap = 5;
/** How far the text on an arrow extends below its row. */
const overhang = 2;

/** Returns a sequence diagram: a vertical line for each actor, and the labelled messages in order. */
export function sequence({ actors, rows, rowCount, captionLines = 2, gutterWidth = 0 }: Sequence): Panel {
  const headerHeight = captionTop + captionLines * lineHeight;
  const filled = rows
    .flatMap((source) => ('rows' in source ? source.rows : [source]).map((items) => ({ items, source })))
    .filter(({ items }) => items.length > 0);
  const hasOmitted = filled.length > rowCount;
  const top = headerHeight + (hasOmitted ? lineHeight : 0);
  const shown = filled
    .slice(-rowCount)
    // A hostile node could report any number of messages.
    .map(({ items, source }) => ({ items: items.slice(0, actors.length ** 2), source }));
  const draw = (bounds: Box): readonly Shape[] => {
    const box = { ...bounds, x: bounds.x + gutterWidth, width: bounds.width - gutterWidth };
    const lanes = placeLanes(actors, box);
    const height = Math.min(rowHeights.max, (box.height - top - overhang) / rowCount);
    const getY = (row: number): number => box.y + top + row * height;
    const notePlace = { x: getCentre(box).x, y: getY(0) - lineHeight / 2 + 1 };
    const drawBand = (band: Band): readonly Shape[] => {
      const count = shown.filter(({ source }) => source === band).length;
      if (count === 0) return [];
      const y = getY(shown.findIndex(({ source }) => source === band));
      const { tone, label } = band;
      const at = { x: bounds.x + 5, y: y + (count * height) / 2 };
      return [
        drawBox(
          { x: bounds.x + 1, y: y + 1, width: bounds.width - 2, height: count * height - 2 },
          'wash',
          tone,
        ),
        ...(label === undefined ? [] : [drawText(label, at, { tone, align: 'start', isBold: true })]),
      ];
    };
    return [
      ...rows.flatMap((row) => ('rows' in row ? drawBand(row) : [])),
      ...[...lanes.values()].map((x) => drawLine({ x, y: getY(0) + 2 }, { x, y: getY(rowCount) }, 'guide')),
      ...drawHeader(actors, captionLines, lanes, bounds),
      ...(hasOmitted ? [drawText(figureText.value.omitted, notePlace, { tone: 'muted' })] : []),
      ...shown.flatMap(({ items }, i) => drawRow(items, lanes, { ...box, y: getY(i), height })),
    ];
  };
  return { minSize: { width: 320, height: headerHeight + rowCount * rowHeights.min }, draw };
}

function placeLanes(actors: readonly Actor[], box: Box): Lanes {
  const getScale = (i: number): number => (actors[i]?.isClient && actors.length > 3 ? clientScale : 1);
  let total = 0;
  const offsets = actors.map(({ id }, i) => {
    total += i === 0 ? margin * getScale(i) : Math.min(getScale(i - 1), getScale(i));
    return [id, total] as const;
  });
  total += margin * getScale(actors.length - 1);
  const unit = Math.min(maxLaneWidth, box.width / total);
  return new Map(offsets.map(([id, offset]) => [id, getCentre(box).x + (offset - total / 2) * unit]));
}

function drawHeader(actors: readonly Actor[], lineCount: number, lanes: Lanes, box: Box): readonly Shape[] {
  const getX = ({ id }: Actor): number => lanes.get(id) ?? 0;
  const listCaptions = (line: number) =>
    actors.flatMap((actor): readonly Label[] => {
      const detail = listCaptionLines(actor)[line];
      if (detail === undefined) return [];
      const [width, y] = [measureDetail(detail), box.y + captionTop + (line + 0.5) * lineHeight];
      return [{ x: getX(actor), width, draw: (x) => drawDetail(detail, { x: x - width / 2, y }) }];
    });
  return [
    ...actors.flatMap((actor) =>
      drawActor(actor, { x: getX(actor), y: box.y + crownHeight + radius + 1 }, radius),
    ),
    ...Array.from({ length: lineCount }, (_, line) => drawSideBySide(listCaptions(line), box)).flat(),
  ];
}

function drawRow(items: Row, lanes: Lanes, row: Box): readonly Shape[] {
  const { y } = getCentre(row);
  const spans = items
    .flatMap((item) => ('from' in item ? findSpan(item, lanes) : []))
    .toSorted((a, b) => getLength(a) - getLength(b));
  const events = items.flatMap((item) => ('at' in item ? labelEvent(item, lanes, y) : []));
  return [
    ...spans.flatMap((span) => drawSpan(span, spans, y + 5.5)),
    ...drawSideBySide([...spans.flatMap((span) => labelSpan(span, spans, y - 5)), ...events], row),
  ];
}

function findSpan(arrow: Arrow, lanes: Lanes): readonly Span[] {
  const [from, to] = [lanes.get(arrow.from), lanes.get(arrow.to)];
  if (from === undefined || to === undefined || from === to) return [];
  // A delay is written on the arrow itself.
  const lines = listLabelLines(arrow).slice(0, arrow.fate === 'held' ? -1 : undefined);
  return [{ arrow, from, to, text: lines.join(' ') }];
}

function getLength({ from, to }: Span): number {
  return Math.abs(to - from);
}

function getMiddle({ from, to }: Span): number {
  return (from + to) / 2;
}

/** Returns the shorter arrows that an arrow overlaps. `spans` is sorted by length. */
function listCovered(span: Span, spans: readonly Span[]): readonly Span[] {
  return spans
    .slice(0, spans.indexOf(span))
    .filter(
      (other) => 2 * Math.abs(getMiddle(span) - getMiddle(other)) + 1 < getLength(span) + getLength(other),
    );
}

/** Returns the middle of the part of an arrow that extends beyond the shorter ones. */
function getClearMiddle(span: Span, covered: readonly Span[]): number {
  const [middle, inner] = [getMiddle(span), covered.at(-1)];
  return inner === undefined
    ? middle
    : middle + (Math.sign(middle - getMiddle(inner)) * getLength(inner)) / 2;
}

/** Draws an arrow. A held message stops at a pause sign before its receiver. */
function drawSpan(span: Span, spans: readonly Span[], top: number): readonly Shape[] {
  const { arrow, from, to } = span;
  const { fate, tone = 'muted' } = arrow;
  const y = top + listCovered(span, spans).length * stagger;
  const start = { x: from, y };
  const origin = drawCircle(start, 1.6, 'solid', tone);
  if (fate !== 'held') return [origin, ...drawArrow(arrow, start, { x: to, y })];
  const { held } = figureText.value.fates;
  const [direction, width] = [Math.sign(to - from), estimateWidth(held)];
  const hasSpace =
    getLength(span) > width + 20 && spans.every((other) => !listCovered(other, spans).includes(span));
  const x = to - direction * (hasSpace ? width + 12 : 12);
  return [
    origin,
    drawLine(start, { x: x - direction * 6, y }, 'dashed-line', tone),
    drawPath(`M${x - 2} ${y - 2}v5m4 0v-5`, 'thick', tone),
    ...(hasSpace
      ? [drawText(held, { x: to - direction * (width / 2 + 5), y: top + 2 }, { tone: 'muted' })]
      : []),
  ];
}

/** Returns an arrow's label. Equal arrows share one if they overlap, or if it is longer than they are. */
function labelSpan(span: Span, spans: readonly Span[], y: number): readonly Label[] {
  const { text, arrow } = span;
  const width = estimateWidth(text);
  const equal = spans.filter((other) => other.text === text);
  const isFitting = width + labelGap < getLength(span);
  if (text === '' || (isFitting ? listCovered(span, equal).length > 0 : equal[0] !== span)) return [];
  const ends = equal.flatMap(({ from, to }) => [from, to]);
  const isShared = !isFitting && equal.length > 1;
  const { tone, tracked } = arrow;
  const draw = (x: number): readonly Shape[] => {
    const box = centreBox({ x, y }, { width, height: lineHeight - 2 });
    return [
      drawText(text, { x, y }, { tone, isBold: true }),
      ...(tracked === undefined
        ? []
        : [{ type: 'target', box, label: text, subject: { message: tracked } } as const]),
    ];
  };
  const x = isShared
    ? (Math.min(...ends) + Math.max(...ends)) / 2
    : getClearMiddle(span, listCovered(span, spans));
  return [{ x, width, draw }];
}

function labelEvent(
  { at, tone = 'plain', ...detail }: LocalEvent,
  lanes: Lanes,
  y: number,
): readonly Label[] {
  const [lane, width] = [lanes.get(at), measureDetail(detail) + 12];
  const draw = (x: number): readonly Shape[] => [
    drawBox(centreBox({ x, y }, { width, height: lineHeight + 3 }), 'outline', tone),
    ...drawDetail({ ...detail, tone }, { x: x - width / 2 + 6, y }),
  ];
  return lane === undefined ? [] : [{ x: lane, width, draw }];
}

/** Draws labels, moved sideways so that they neither cover each other nor leave the box. */
function drawSideBySide(labels: readonly Label[], box: Box): readonly Shape[] {
  let [left, right] = [box.x + 1, box.x + box.width - 1];
  const placed = labels.map((label) => ({ ...label })).sort((a, b) => a.x - b.x);
  for (const label of placed) {
    label.x = Math.max(label.x, left + label.width / 2);
    left = label.x + label.width / 2 + labelGap;
  }
  for (const label of placed.toReversed()) {
    label.x = Math.min(label.x, right - label.width / 2);
    right = label.x - label.width / 2 - labelGap;
  }
  return placed.flatMap(({ x, draw }) => draw(x));
}
