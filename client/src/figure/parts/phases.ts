import type { Panel } from '../figure.js';
import {
  type Box,
  centreBox,
  drawBox,
  drawLine,
  drawText,
  getCentre,
  lineHeight,
  type Shape,
  truncate,
} from '../shapes.js';
import { type Actor, listLines } from './actor.js';
import type { Arrow } from './arrow.js';
import { drawCard, measureCardHeight } from './card.js';
import { drawEvent, drawLifeline, drawMessage, type LocalEvent } from './lanes.js';

export type Phase = {
  readonly title: string;
  /** A line under the title, such as the content of the messages. */
  readonly subtitle?: string | undefined;
  /** The column's minimum width. Spare space is divided in proportion to it. */
  readonly width: number;
  readonly arrows?: readonly Arrow[];
  /** The actors' states at the end of the phase, such as their counts of votes. */
  readonly badges?: readonly LocalEvent[];
  /** The width to reserve for badges, where the arrows end. */
  readonly badgeWidth?: number;
  /** Shades the column. */
  readonly isMarked?: boolean;
};

export type Phases = {
  readonly actors: readonly Actor[];
  readonly columns: readonly Phase[];
  /** Lines under the diagram that explain the badges, separated by `\n`. */
  readonly note?: string | undefined;
};

const captionWidth = 72;
const headerHeight = 2 * lineHeight + 6;
const laneHeights = { min: 20, max: 76 };
const maxWidth = 760;

/** Returns a sequence diagram in the PBFT paper's layout: a horizontal lane for each actor, and a column for each phase. */
export function phases({ actors, columns, note }: Phases): Panel {
  const sumWidths = (count: number) => columns.slice(0, count).reduce((sum, { width }) => sum + width, 0);
  const noteLines = note?.split('\n') ?? [];
  const noteHeight = Math.max(1, noteLines.length) * lineHeight + 4;
  const margins = headerHeight + noteHeight;
  const draw = (bounds: Box): readonly Shape[] => {
    const laneHeight = Math.min(laneHeights.max, (bounds.height - margins) / actors.length);
    const box = centreBox(getCentre(bounds), {
      width: Math.min(maxWidth, bounds.width - 2),
      height: margins + actors.length * laneHeight,
    });
    const getY = (i: number) => box.y + headerHeight + (i + 0.5) * laneHeight;
    const lanes = new Map(actors.map(({ id }, i) => [id, getY(i)]));
    const scale = (box.width - captionWidth) / sumWidths(columns.length);
    return [
      ...actors.flatMap((actor, i) =>
        drawLane(actor, { ...box, y: getY(i) - laneHeight / 2, height: laneHeight }),
      ),
      ...columns.flatMap((column, i) =>
        drawColumn(column, lanes, {
          x: box.x + captionWidth + scale * sumWidths(i),
          y: box.y,
          width: scale * column.width,
          height: box.height - noteHeight,
        }),
      ),
      ...noteLines.flatMap((line, i) =>
        line === ''
          ? []
          : drawText(
              line,
              { x: getCentre(box).x, y: box.y + box.height - (noteLines.length - i - 0.5) * lineHeight },
              { tone: 'muted' },
            ),
      ),
    ];
  };
  return {
    minSize: {
      width: captionWidth + sumWidths(columns.length),
      height: margins + actors.length * laneHeights.min,
    },
    draw,
  };
}

function drawLane(actor: Actor, box: Box): readonly Shape[] {
  const { y } = getCentre(box);
  const [from, to] = [
    { x: box.x + captionWidth, y },
    { x: box.x + box.width, y },
  ];
  const lifeline = drawLifeline(from, to, actor.isByzantine || actor.isCrashed);
  const rowCount = box.height > measureCardHeight(1) ? 1 : 0;
  const height = measureCardHeight(rowCount);
  if (actor.isClient || height > box.height)
    return [lifeline, drawText(actor.name, { x: box.x, y }, { align: 'start', isBold: true })];
  const card = { x: box.x, y: y - height / 2, width: captionWidth, height };
  return [lifeline, ...drawCard(actor, card, { rowCount, lines: listLines(actor) })];
}

function drawColumn(column: Phase, lanes: ReadonlyMap<string, number>, box: Box): readonly Shape[] {
  const { title, subtitle, arrows, badges = [], badgeWidth = 0, isMarked = false } = column;
  const { x } = getCentre(box);
  const end = box.x + box.width - badgeWidth - 1;
  const badgeX = arrows === undefined ? x : end + badgeWidth / 2;
  return [
    isMarked
      ? drawBox(box, 'wash', 'muted')
      : drawLine({ x: box.x, y: box.y + headerHeight }, { x: box.x, y: box.y + box.height }, 'guide'),
    drawText(title, { x, y: box.y + 3 + lineHeight / 2 }),
    ...(subtitle === undefined
      ? []
      : [drawText(subtitle, { x, y: box.y + 3 + 1.5 * lineHeight }, { isBold: true })]),
    ...(arrows ?? []).flatMap((arrow) => {
      const [from, to] = [lanes.get(arrow.from), lanes.get(arrow.to)];
      if (from === undefined || to === undefined) return [];
      // Arrows from above and below end apart, so that both heads are visible.
      return drawMessage(arrow, { x: box.x + 1, y: from }, { x: end, y: to + 3 * Math.sign(from - to) });
    }),
    ...badges.flatMap((badge) => {
      const y = lanes.get(badge.at);
      const text = truncate(badge.text, badgeWidth);
      return y === undefined ? [] : drawEvent({ ...badge, text, isBold: true }, { x: badgeX, y }, badgeWidth);
    }),
  ];
}
