import {
  centreBox,
  drawBox,
  drawCircle,
  drawCross,
  drawPath,
  drawText,
  formatArc,
  type Interval,
  type Paint,
  type Point,
  type Shape,
  type Tone,
  truncate,
} from '../shapes.js';
import { figureText } from '../text.js';
import type { Detail } from './details.js';

/** A node or a client. `TracedRun.node` and `TracedRun.client` fill in its identity and its faults. */
export type Actor = {
  readonly id: string;
  readonly name: string;
  readonly isClient?: boolean;
  /** The value that a node holds, shown inside its circle. */
  readonly value?: string | undefined;
  /** The colour of the circle. Without one, the circle is hollow. */
  readonly tone?: Tone | undefined;
  /** Draws the circle dashed, because the node does not know that its value is final. */
  readonly isTentative?: boolean | undefined;
  /** Whether this is the viewer's node. */
  readonly isSelf?: boolean;
  readonly isLeader?: boolean;
  /** Whether the node does not respond, although it is not known to have crashed. */
  readonly isSilent?: boolean;
  readonly isCrashed?: boolean;
  readonly isByzantine?: boolean;
  /** A timeout, shown as a ring: the fraction that remains, or the interval over which it runs out. */
  readonly timer?: number | Interval | undefined;
  /** The lines under the name. False and undefined are skipped. */
  readonly details?: readonly (Detail | string | false | undefined)[];
  /** Replaces the whole caption. */
  readonly caption?: readonly Detail[];
};

export const nodeRadius = 25;
/** The smallest circle that shows its value. */
export const minValueRadius = 21;
export const crownHeight = 14;
export const crownWidth = 16;

/** Returns the lines of an actor's caption: its name, its faults and its details. */
export function listCaptionLines({
  name,
  isCrashed,
  isByzantine,
  details = [],
  caption,
}: Actor): readonly Detail[] {
  if (caption !== undefined) return caption;
  const { crashed, byzantine } = figureText.value;
  const faults = [isCrashed && crashed, isByzantine && byzantine];
  return [
    { text: name, tone: 'plain', isBold: true },
    ...faults.flatMap((text) => (text ? { text, tone: 'fault' as const } : [])),
    ...details.flatMap((detail) => (typeof detail === 'string' ? { text: detail } : detail || [])),
  ];
}

/** Draws a client as a laptop, or a node as a circle. */
export function drawActor(
  actor: Actor,
  centre: Point,
  radius = nodeRadius,
  targetSize = 2 * radius,
): readonly Shape[] {
  if (actor.isClient) return drawLaptop(centre, radius);
  const { id, name, timer, isCrashed } = actor;
  const value = radius < minValueRadius ? undefined : actor.value;
  const [paint, circleTone, textTone] = getCircleStyle(actor);
  const shapes = [drawCircle(centre, radius, paint, circleTone)];
  if (isCrashed || actor.isSilent) shapes.push(drawCircle(centre, radius, 'tint', 'muted'));
  // A lesson may show the value on a crashed node's disk, below a smaller cross.
  const shift = isCrashed && value !== undefined ? radius / 4 : 0;
  if (value !== undefined)
    shapes.push(
      drawText(
        truncate(value, 2 * radius),
        { ...centre, y: centre.y + shift },
        { tone: textTone, isBold: true },
      ),
    );
  if (isCrashed) shapes.push(drawCross({ ...centre, y: centre.y - 1.7 * shift }, shift || 0.4 * radius));
  if (actor.isByzantine) shapes.push(drawCircle(centre, radius + 3, 'thick', 'fault'));
  if (typeof timer === 'object')
    shapes.push({ type: 'moving', key: id, kind: 'timer', centre, radius: radius + 4, during: timer });
  else if (timer !== undefined && timer > 0)
    shapes.push(drawPath(formatArc(centre, radius + 4, timer), 'thick'));
  if (actor.isLeader && !isCrashed)
    shapes.push(drawPath(`M${centre.x - 7} ${centre.y - radius - 5}l-1-7 4 3 4-5 4 5 4-3-1 7z`, 'solid'));
  const box = centreBox(centre, { width: targetSize, height: targetSize });
  return [...shapes, { type: 'target', box, label: name, subject: { node: id } }];
}

function getCircleStyle({
  tone,
  isCrashed,
  isSilent,
  isTentative,
}: Actor): readonly [Paint, circle: Tone, text: Tone | 'inverse'] {
  if (isCrashed || isSilent || tone === undefined) return ['outline', 'muted', 'muted'];
  return isTentative ? ['dashed', tone, tone] : ['solid', tone, 'inverse'];
}

function drawLaptop({ x, y }: Point, radius: number): readonly Shape[] {
  const screen = centreBox({ x, y }, { width: 1.4 * radius, height: radius });
  return [
    drawBox(screen, 'outline', 'plain', 3),
    drawPath(`M${x - 0.9 * radius} ${y + radius / 2 + 4}h${1.8 * radius}`, 'thick'),
  ];
}
