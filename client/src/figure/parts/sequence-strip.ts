import type { Panel } from '../figure.js';
import {
  type Box,
  centreBox,
  clamp,
  drawCircle,
  drawCross,
  drawLine,
  drawPath,
  drawText,
  estimateWidth,
  fitName,
  interpolate,
  lineHeight,
  type Point,
  type Shape,
  type Tone,
  truncate,
} from '../shapes.js';
import { drawDetail } from './details.js';
import type { TimedArrow, TimedEvent } from './sequence-columns.js';
import {
  arrangeColumns,
  type Column,
  findEquivocation,
  getKind,
  type PlacedArrow,
} from './sequence-columns.js';

export type StripLane = {
  readonly id: string;
  readonly name: string;
  readonly isSelf?: boolean | undefined;
  readonly isByzantine?: boolean | undefined;
};

export type SequenceStrip = {
  readonly lanes: readonly StripLane[];
  readonly arrows: readonly TimedArrow[];
  readonly events: readonly TimedEvent[];
};

/** A column with its heading. `tail` is the part of its width, after its arrows, that says who was sent which value. */
type MeasuredColumn = Column & {
  readonly heading: string;
  readonly width: number;
  readonly tail: number;
};

type ShownColumn = MeasuredColumn & { readonly x: number; readonly index: number };

/** As wide as the names beside the logs, so that both figures line up. */
const nameWidth = 68;
const widths = { idle: 16, min: 40, heading: 120, value: 60, omission: 22 };
const laneHeights = { min: lineHeight + 1, max: 36 };
/** The height of the headings above the lanes, and of the captions below them. */
const margin = lineHeight + 9;
/** How far along its way a message is drawn that has not arrived. */
const partway = 0.6;

/** Returns the least and the greatest height that `sequenceStrip` can use for this many lanes. */
export function measureSequenceStrip(count: number): { readonly min: number; readonly max: number } {
  const measure = (laneHeight: number): number => 2 * margin + Math.max(0, count - 1) * laneHeight;
  return { min: measure(laneHeights.min), max: measure(laneHeights.max) };
}

/**
 * Returns a compact sequence diagram of a run's latest messages, in which time runs to the right. The kinds of message are
 * named above the lanes and the events below them, so no text crosses an arrow. An equivocation stays in view.
 */
export function sequenceStrip({ lanes, arrows, events }: SequenceStrip): Panel {
  const byzantineNodes = lanes.flatMap(({ id, isByzantine }) => (isByzantine ? id : []));
  const columns = arrangeColumns(arrows, events, byzantineNodes);
  const pinned = findEquivocation(columns);
  const measured = columns.map((column, i) => measureColumn(column, i === pinned));
  const draw = (box: Box): readonly Shape[] => {
    const laneHeight = Math.min(laneHeights.max, (box.height - 2 * margin) / Math.max(1, lanes.length - 1));
    const getY = (node: string): number =>
      box.y + margin + lanes.findIndex(({ id }) => id === node) * laneHeight;
    const [left, right] = [box.x + nameWidth + 2, box.x + box.width - 2];
    const shown = chooseColumns(measured, pinned, left + 6, right);
    const captionY = box.y + margin + (lanes.length - 1) * laneHeight + lineHeight;
    const headingY = box.y + lineHeight / 2;
    return [
      ...lanes.flatMap(({ id, name, isSelf = false, isByzantine }) => {
        const others = lanes.flatMap((other) => (other.id === id ? [] : other.name));
        const text = fitName(name, others, nameWidth - (isSelf ? 16 : 4));
        const y = getY(id);
        return [
          drawLine({ x: left, y }, { x: right, y }, 'guide'),
          ...drawDetail(
            { text, isBold: true, isBadge: isSelf, tone: isByzantine ? 'fault' : 'plain' },
            { x: box.x, y },
          ),
        ];
      }),
      ...shown.flatMap((column, i) => {
        const next = shown[i + 1];
        const omissionX = column.x + column.width + widths.omission / 2;
        return [
          ...drawArrows(column, shown, getY),
          ...drawHeading(column, headingY),
          ...(next && next.index > column.index + 1
            ? [drawText('⋯', { x: omissionX, y: headingY }, { tone: 'muted' })]
            : []),
        ];
      }),
      ...shown.flatMap(({ x, events }) =>
        events.map((event) => drawEventMark(event, { x, y: getY(event.at) })),
      ),
      ...drawCaptions(shown, lanes, left - 8, right, captionY),
    ];
  };
  return { minSize: { width: 220, height: measureSequenceStrip(lanes.length).min }, draw };
}

function measureColumn(column: Column, isPinned: boolean): MeasuredColumn {
  const conflicting = isPinned ? column.conflicting : [];
  const main = findMainArrow({ ...column, conflicting });
  if (main === undefined) return { ...column, heading: '', width: widths.idle, tail: 0 };
  const heading = truncate(getKind(main), widths.heading);
  const tail = Math.max(0, ...conflicting.map((arrow) => estimateWidth(formatValue(arrow)) + 16));
  const width = Math.max(widths.min + tail, estimateWidth(heading) + 12);
  return { ...column, conflicting, heading, width, tail };
}

/** Returns the message after which a column is named: a conflicting one, a faulty one, or one of the most frequent kind. */
function findMainArrow({ arrows, conflicting }: Column): PlacedArrow | undefined {
  const [frequent] = [...groupBy(arrows, getKind).values()].sort((a, b) => b.length - a.length);
  return conflicting[0] ?? arrows.find(({ tone }) => tone === 'fault') ?? frequent?.[0];
}

/** Returns the end of a message's label, which names what it carries. */
function formatValue({ label = '' }: TimedArrow): string {
  return truncate(label.replace(/^[^,]*, /, ''), widths.value);
}

/** Returns the latest columns that fit between `left` and `right`, preceded by the pinned one if it is older. */
function chooseColumns(
  columns: readonly MeasuredColumn[],
  pinned: number,
  left: number,
  right: number,
): readonly ShownColumn[] {
  const measureFrom = (first: number): number =>
    columns.slice(first).reduce((total, { width }) => total + width, 0) +
    (first > pinned && pinned >= 0 ? (columns[pinned]?.width ?? 0) + widths.omission : 0);
  let first = columns.length;
  while (first > 0 && measureFrom(first - 1) <= right - left) first -= 1;
  let x = left;
  return columns.flatMap((column, index) => {
    if (index < first && index !== pinned) return [];
    const shown = { ...column, x, index };
    x += column.width + (index < first - 1 ? widths.omission : 0);
    return shown;
  });
}

/** Draws a column's messages, with one path for the lines of each colour and one for their ends. */
function drawArrows(
  column: ShownColumn,
  shown: readonly ShownColumn[],
  getY: (node: string) => number,
): readonly Shape[] {
  const paths = column.arrows.map((arrow) => {
    const last = shown.find(({ index }) => index === column.index + arrow.span - 1) ?? column;
    const from = { x: column.x, y: getY(arrow.from) };
    const to = { x: last.x + last.width - last.tail, y: getY(arrow.to) };
    return { arrow, from, to, end: arrow.fate === 'delivered' ? to : interpolate(from, to, partway) };
  });
  const byTone = groupBy(paths, ({ arrow }): Tone => arrow.tone ?? 'muted');
  const lines = [...byTone].flatMap(([tone, group]) => {
    const d = group.map(({ from, end }) => `M${from.x} ${from.y}L${end.x} ${end.y}`).join('');
    const dots = group
      .filter(({ arrow }) => arrow.fate !== 'lost')
      .map(({ end }) => `M${end.x - 2} ${end.y}a2 2 0 1 0 4 0a2 2 0 1 0-4 0`);
    return [
      drawPath(d, tone === 'muted' ? 'pale' : 'line', tone),
      ...(dots.length > 0 ? [drawPath([...new Set(dots)].join(''), 'solid', tone)] : []),
    ];
  });
  const values = new Map(column.conflicting.map((arrow) => [arrow.to, arrow]));
  const valueX = column.x + column.width - column.tail + 7;
  return [
    ...lines,
    ...paths.flatMap(({ arrow, end }) => (arrow.fate === 'lost' ? drawCross(end, 3) : [])),
    ...[...values].map(([to, arrow]) =>
      drawText(
        formatValue(arrow),
        { x: valueX, y: getY(to) },
        { align: 'start', tone: arrow.tone, isBold: true },
      ),
    ),
  ];
}

/** Draws the name of a column's messages, which selects one of them. */
function drawHeading(column: ShownColumn, y: number): readonly Shape[] {
  const { heading, x, width, conflicting } = column;
  const main = findMainArrow(column);
  if (main === undefined) return [];
  const centre = { x: x + width / 2, y };
  const isFaulty = conflicting.length > 0 || main.tone === 'fault';
  const text = drawText(heading, centre, { tone: isFaulty ? 'fault' : 'muted', isBold: isFaulty });
  if (main.tracked === undefined) return [text];
  const box = centreBox(centre, { width, height: lineHeight + 8 });
  return [text, { type: 'target', box, label: text.text, subject: { message: main.tracked } }];
}

function drawEventMark({ tone, paint }: TimedEvent, centre: Point): Shape {
  return tone === 'fault' ? drawCross(centre, 4) : drawCircle(centre, 4, paint ?? 'outline');
}

/** Names the last event of each column below the lanes. Where two names would touch, the later one stays. */
function drawCaptions(
  shown: readonly ShownColumn[],
  lanes: readonly StripLane[],
  left: number,
  right: number,
  y: number,
): readonly Shape[] {
  let limit = right;
  return shown.toReversed().flatMap(({ x, events }) => {
    const event = events.at(-1);
    if (event === undefined) return [];
    const name = lanes.find(({ id }) => id === event.at)?.name ?? '';
    const text = `${truncate(name, nameWidth)}: ${event.text}`;
    const half = estimateWidth(text) / 2;
    const centre = clamp(Math.min(x, limit - half), left + half, right - half);
    if (centre + half > limit || centre + half < x) return [];
    limit = centre - half - 10;
    return drawText(text, { x: centre, y }, { tone: event.tone ?? 'plain' });
  });
}

/** Does the same as `Map.groupBy`, which older phones lack. */
function groupBy<Item, Key>(
  items: readonly Item[],
  getKey: (item: Item) => Key,
): ReadonlyMap<Key, readonly Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = getKey(item);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return groups;
}
