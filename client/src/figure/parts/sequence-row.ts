import {
  type Box,
  centreBox,
  drawText,
  estimateWidth,
  getCentre,
  lineHeight,
  type Shape,
  truncate,
} from '../shapes.js';
import { figureText } from '../text.js';
import { type Arrow, listLabelLines } from './arrow.js';
import { measureDetail } from './details.js';
import { drawEvent, drawMessage, eventPadding, type LocalEvent } from './lanes.js';

/** The horizontal position of each actor. */
export type Lanes = ReadonlyMap<string, number>;

/** Text that is centred on `x` if its row has space there. `width` includes any icon and padding. */
export type Label = {
  readonly x: number;
  readonly text: string;
  readonly width: number;
  draw(x: number, text: string): readonly Shape[];
};

/** An arrow between two lanes, with its text. */
type Span = { readonly arrow: Arrow; readonly from: number; readonly to: number; readonly text: string };

/** Vertical distance between two concurrent arrows that would otherwise overlap. */
const stagger = 5.5;
/** Distance from the middle of a row to its arrows on one side, and to their labels on the other. */
const offset = 5.25;
const labelGap = 5;

/** Returns how many ordinary rows these messages need. More than two that overlap fan out over a taller row. */
export function measureRow(arrows: readonly Arrow[], lanes: Lanes): number {
  if (arrows.length > lanes.size) return 3;
  const spans = listSpans(arrows, lanes);
  return spans.some((span) => listCovered(span, spans).length > 1) ? 2 : 1;
}

/** Returns where messages leave their senders in a row that is as high as `size` ordinary ones. */
export function getDepartureY({ y, height }: Box, size: number): number {
  return size === 0 ? y + 2 : y + height / size / 2 + offset;
}

/** Draws one row of a sequence diagram. `findSentY` returns where a delayed message starts, above the row. */
export function drawRow(
  { arrows, events }: { readonly arrows: readonly Arrow[]; readonly events: readonly LocalEvent[] },
  lanes: Lanes,
  box: Box,
  findSentY: (arrow: Arrow) => number | undefined,
): Record<'lines' | 'labels', readonly Shape[]> {
  const prompt = arrows.filter((arrow) => findSentY(arrow) === undefined);
  const spans = listSpans(prompt, lanes);
  const late = listSpans(
    arrows.filter((arrow) => !prompt.includes(arrow)),
    lanes,
  );
  const size = measureRow(prompt, lanes);
  const y = getDepartureY(box, size);
  const above = y - 2 * offset;
  const lines = [
    ...spans.flatMap((span) =>
      size === 1
        ? drawLevelSpan(span, spans, y)
        : drawMessage(span.arrow, { x: span.from, y }, { x: span.to, y: box.y + box.height - stagger }),
    ),
    ...late.flatMap(({ arrow, from, to }) =>
      drawMessage(arrow, { x: from, y: findSentY(arrow) ?? y }, { x: to, y: above }),
    ),
  ];
  const labels = [
    ...(size === 1
      ? spans.flatMap((span) => labelLevelSpan(span, spans, above))
      : listDistinct(spans).flatMap((span) => labelSpan(span, getSharedMiddle(span, spans), above))),
    // A slanted arrow comes from above, so its label is below its head.
    ...listDistinct(late).flatMap((span) =>
      labelSpan(
        span,
        span.to + Math.sign(span.from - span.to) * (estimateWidth(span.text) / 2 + labelGap),
        y - 1,
      ),
    ),
    ...events.flatMap((event) => labelEvent(event, lanes, getCentre(box).y)),
  ];
  return { lines, labels: drawSideBySide(labels, box) };
}

/** Returns the arrows between two lanes, shortest first. */
function listSpans(arrows: readonly Arrow[], lanes: Lanes): readonly Span[] {
  return arrows
    .flatMap((arrow) => {
      const [from, to] = [lanes.get(arrow.from), lanes.get(arrow.to)];
      if (from === undefined || to === undefined || from === to) return [];
      // A delay is marked on the arrow itself.
      const lines = listLabelLines(arrow).slice(0, arrow.fate === 'held' ? -1 : undefined);
      return { arrow, from, to, text: lines.join(' ') };
    })
    .sort((a, b) => getLength(a) - getLength(b));
}

function listDistinct(spans: readonly Span[]): readonly Span[] {
  return spans.filter((span) => spans.find(({ text }) => text === span.text) === span);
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

/** Returns the middle of all arrows that have the same text as this one. */
function getSharedMiddle(span: Span, spans: readonly Span[]): number {
  const ends = spans.flatMap(({ from, to, text }) => (text === span.text ? [from, to] : []));
  return (Math.min(...ends) + Math.max(...ends)) / 2;
}

/** Draws a horizontal arrow. A held one is marked as delayed if there is space. */
function drawLevelSpan(span: Span, spans: readonly Span[], top: number): readonly Shape[] {
  const { arrow, from, to } = span;
  const y = top + listCovered(span, spans).length * stagger;
  const ends = [
    { x: from, y },
    { x: to, y },
  ] as const;
  const { held } = figureText.value.fates;
  const width = estimateWidth(held);
  const isMarked =
    arrow.fate === 'held' &&
    getLength(span) > width + 20 &&
    spans.every((other) => !listCovered(other, spans).includes(span));
  if (!isMarked) return drawMessage(arrow, ...ends);
  const x = to - Math.sign(to - from) * (width / 2 + 5);
  return [...drawMessage(arrow, ...ends, width + 12), drawText(held, { x, y: top + 2 }, { tone: 'muted' })];
}

/** Returns a horizontal arrow's label. Equal arrows share one if they overlap, or if it is longer than one of them. */
function labelLevelSpan(span: Span, spans: readonly Span[], y: number): readonly Label[] {
  const equal = spans.filter(({ text }) => text === span.text);
  if (equal.length > 1 && equal.some((each) => estimateWidth(span.text) + labelGap >= getLength(each)))
    return equal[0] === span ? labelSpan(span, getSharedMiddle(span, spans), y) : [];
  if (listCovered(span, equal).length > 0) return [];
  return labelSpan(span, getClearMiddle(span, listCovered(span, spans)), y);
}

function labelSpan({ text, arrow: { tone, tracked } }: Span, middle: number, y: number): readonly Label[] {
  const draw: Label['draw'] = (x, shown) => {
    const box = centreBox({ x, y }, { width: estimateWidth(shown), height: lineHeight - 2 });
    const label = drawText(shown, { x, y }, { tone, isBold: true });
    return tracked === undefined
      ? [label]
      : [label, { type: 'target', box, label: label.text, subject: { message: tracked } }];
  };
  return text === '' ? [] : [{ x: middle, text, width: estimateWidth(text), draw }];
}

function labelEvent(event: LocalEvent, lanes: Lanes, y: number): readonly Label[] {
  const lane = lanes.get(event.at);
  const draw: Label['draw'] = (x, text) => drawEvent({ ...event, text }, { x, y });
  return lane === undefined
    ? []
    : [{ x: lane, text: event.text, width: measureDetail(event) + eventPadding, draw }];
}

/** Draws labels so that they neither cover each other nor leave the box. They move sideways, or else are shortened. */
export function drawSideBySide(labels: readonly Label[], box: Box): readonly Shape[] {
  let [left, right] = [box.x + 1, box.x + box.width - 1];
  let space = box.width - (labels.length - 1) * labelGap;
  const placed = labels
    .toSorted((a, b) => a.width - b.width)
    .map((label, i) => {
      const width = Math.min(label.width, space / (labels.length - i));
      space -= width;
      const excess = label.width - width;
      return {
        ...label,
        width,
        text: excess > 0 ? truncate(label.text, estimateWidth(label.text) - excess) : label.text,
      };
    })
    .sort((a, b) => a.x - b.x);
  for (const label of placed) {
    label.x = Math.max(label.x, left + label.width / 2);
    left = label.x + label.width / 2 + labelGap;
  }
  for (const label of placed.toReversed()) {
    label.x = Math.min(label.x, right - label.width / 2);
    right = label.x - label.width / 2 - labelGap;
  }
  return placed.flatMap(({ x, text, draw }) => draw(x, text));
}
