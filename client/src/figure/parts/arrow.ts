import { redact } from '../../ui/redaction/redact.js';
import {
  type Box,
  drawBox,
  drawCircle,
  drawCross,
  drawLine,
  drawPath,
  drawText,
  estimateWidth,
  getDirection,
  type Interval,
  interpolate,
  lineHeight,
  type Point,
  type Shape,
  type Size,
  type Tone,
} from '../shapes.js';
import { figureText } from '../text.js';
import type { TracedMessage } from '../traced-messages.js';

/** A message between two actors. A label may have several lines, separated by `\n`. */
export type Arrow = Pick<TracedMessage, 'id' | 'from' | 'to' | 'fate' | 'tracked'> & {
  readonly label?: string | undefined;
  readonly tone?: Tone | undefined;
  /** Whether this is routine traffic, such as a heartbeat. */
  readonly isFaint?: boolean;
  /** Between cards, replaces the arrow by something that moves in the interval `during`. */
  readonly travelsAs?: 'dot' | 'label' | undefined;
  /** Whether the label selects the message's link instead of the message. */
  readonly selectsLink?: boolean;
  /** When a message in flight leaves and arrives. By default, it takes one message delay from when it is drawn. */
  readonly during?: Interval | undefined;
};

/** How far along its link a message gets that does not arrive. */
const lossFraction = 0.75;
/** Distance from the sender to the cross on a message that was never sent. */
const unsentDistance = 9;

/**
 * Draws a message: solid once delivered, and pale on its way. A lost message ends in a cross. One that was
 * never sent has a cross at its sender, and no arrowhead.
 */
export function drawArrow(arrow: Arrow, from: Point, to: Point): readonly Shape[] {
  const { id, fate, tone = 'muted', during } = arrow;
  const marker: Shape =
    during === undefined
      ? { type: 'marker', key: id, sentMs: arrow.tracked?.sentMs, from, to, tone }
      : { type: 'moving', key: id, kind: 'message', from, to, tone, during, isFaint: false };
  if (fate === 'lost') {
    const end = locateLoss(from, to);
    return [drawLine(from, end, 'pale', tone), drawCross(end)];
  }
  const { x, y } = getDirection(from, to);
  if (fate === 'unsent')
    return [
      drawLine(from, to, 'pale', 'muted'),
      drawCross({ x: from.x + unsentDistance * x, y: from.y + unsentDistance * y }, 3),
    ];
  const head = `M${to.x} ${to.y}l${-8 * x - 3.5 * y} ${-8 * y + 3.5 * x}l${7 * y} ${-7 * x}z`;
  const solid = [drawLine(from, to, 'line', tone), drawPath(head, 'solid', tone)];
  if (fate === 'delivered') return solid;
  // The dot shows how far the message has come.
  if (during !== undefined) return [...solid, marker];
  return [
    drawLine(from, to, 'pale', tone),
    drawPath(head, 'outline', tone),
    fate === 'inFlight' ? marker : drawCircle(from, 4, 'solid', tone),
  ];
}

export function locateLoss(from: Point, to: Point): Point {
  return interpolate(from, to, lossFraction);
}

/** Labels a waiting message as not sent yet. Use it where the sender may crash before the message leaves. */
export function markIfNotSentYet(arrow: Arrow): Arrow {
  if (arrow.fate !== 'held' && arrow.fate !== 'ready') return arrow;
  return { ...arrow, fate: 'ready', label: `${arrow.label ?? ''}\n${figureText.value.notSentYet}` };
}

/** Returns the lines of a message's label. The last one says so if the message was lost or delayed. */
export function listLabelLines({ label, fate }: Arrow): readonly string[] {
  if (label === undefined) return [];
  const isOrdinary = fate === 'delivered' || fate === 'inFlight' || fate === 'ready';
  return [...label.split('\n'), ...(isOrdinary ? [] : [`(${figureText.value.fates[fate]})`])];
}

export function measureLabel(lines: readonly string[]): Size {
  return { width: Math.max(...lines.map(estimateWidth)) + 12, height: lines.length * lineHeight + 4 };
}

/** Draws a message's label in a rounded box, which selects the message. */
export function drawLabel(arrow: Arrow, box: Box): readonly Shape[] {
  const { tone = 'muted', tracked, from, to } = arrow;
  const subject = arrow.selectsLink ? { link: [from, to] as const } : tracked && { message: tracked };
  const lines = listLabelLines(arrow);
  const x = box.x + box.width / 2;
  return [
    drawBox(box, 'outline', tone, 10),
    ...lines.map((line, i) =>
      drawText(
        line,
        { x, y: box.y + 2 + (i + 0.5) * lineHeight },
        { tone, isBold: i === 0, isEnclosed: true },
      ),
    ),
    ...(subject === undefined
      ? []
      : [{ type: 'target', box, label: redact(lines.join(' ')), subject } as const]),
  ];
}
