import {
  centreBox,
  drawBox,
  drawCircle,
  drawCross,
  drawLine,
  drawPath,
  drawText,
  estimateWidth,
  getDirection,
  lineHeight,
  type Paint,
  type Point,
  type Shape,
} from '../shapes.js';
import { type Arrow, drawArrow } from './arrow.js';
import { type Detail, measureDetail } from './details.js';

/* The marks of a sequence diagram. Its layouts differ only in where they put them. */

/** Something that happens at one actor, such as a write to its disk or a completed quorum. */
export type LocalEvent = Detail & {
  readonly at: string;
  readonly paint?: Extract<Paint, 'solid' | 'outline' | 'dashed'>;
};

export const eventHeight = lineHeight + 3;
export const eventPadding = 12;

/** Draws a part of an actor's lane. */
export function drawLifeline(from: Point, to: Point, isFaulty = false): Shape {
  return isFaulty ? drawLine(from, to, 'pale', 'fault') : drawLine(from, to, 'guide');
}

/** Draws a message between two lanes. A lost one stops at a cross, and a held one at a pause sign, `gap` before its receiver. */
export function drawMessage(arrow: Arrow, from: Point, to: Point, gap = 12): readonly Shape[] {
  const { fate, tone = 'muted' } = arrow;
  const origin = drawCircle(from, 1.6, 'solid', tone);
  if (fate !== 'held' && fate !== 'lost') return [origin, ...drawArrow(arrow, from, to)];
  const direction = getDirection(from, to);
  const stepBack = (distance: number): Point => ({
    x: to.x - direction.x * distance,
    y: to.y - direction.y * distance,
  });
  const { x, y } = stepBack(gap);
  return [
    origin,
    drawLine(from, stepBack(gap + 6), 'pale', tone),
    fate === 'lost' ? drawCross({ x, y }, 4) : drawPath(`M${x - 2} ${y - 2}v4m4 0v-4`, 'thick', tone),
  ];
}

/** Draws an event as a box on its lane. */
export function drawEvent(
  event: LocalEvent,
  { x, y }: Point,
  width = measureDetail(event) + eventPadding,
): readonly Shape[] {
  const { text, icon, tone = 'plain', paint = 'outline', isBold = false, isStruck = false } = event;
  const half = measureDetail(event) / 2;
  const style = { tone, on: paint === 'solid' ? tone : undefined, isBold, isStruck };
  return [
    drawBox(centreBox({ x, y }, { width, height: eventHeight }), paint, tone, eventHeight / 2),
    ...(icon?.draw({ x: x - half, y }) ?? []),
    drawText(text, { x: x + half - estimateWidth(text) / 2, y }, style),
  ];
}
