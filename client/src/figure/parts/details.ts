import {
  drawBox,
  drawCircle,
  drawPath,
  drawText,
  estimateWidth,
  formatArc,
  getCentre,
  type Point,
  type Shape,
  type Tone,
} from '../shapes.js';
import { figureText } from '../text.js';

/** One line of a node's caption: text after an optional icon. */
export type Detail = {
  readonly text: string;
  readonly tone?: Tone | undefined;
  readonly isBold?: boolean;
  readonly isStruck?: boolean;
  /** Draws the text on a solid background, which marks the viewer's own node. */
  readonly isBadge?: boolean;
  readonly icon?: { readonly width: number; draw(left: Point): readonly Shape[] };
};

const iconGap = 4;
const voteWidth = 11;
const badgePadding = 7;

/** Returns a count such as "2 of 3" after a dot for each voter. It is green from `quorum` votes. */
export function voteCount(
  count: number,
  total: number,
  quorum: number,
  text = figureText.value.count(count, total),
): Detail {
  const tone = count >= quorum ? 'good' : 'plain';
  const draw = ({ x, y }: Point) =>
    Array.from({ length: total }, (_, i) =>
      drawCircle({ x: x + (i + 0.5) * voteWidth, y }, 3.8, i < count ? 'solid' : 'outline', tone),
    );
  return { text, tone, isBold: true, icon: { width: total * voteWidth, draw } };
}

/** Returns a dial on which `fraction` of a duration has elapsed, with its reading. */
export function clock(fraction: number, text: string, tone: Tone = 'plain'): Detail {
  const draw = ({ x, y }: Point) => {
    const centre = { x: x + 8, y };
    const sector = `${formatArc(centre, 4, fraction)}L${centre.x} ${y}z`;
    return [drawCircle(centre, 7, 'outline', tone), drawPath(sector, 'solid', tone)];
  };
  return { text, tone, icon: { width: 16, draw } };
}

/** Returns a disk with what it stores. */
export function disk(text: string, tone: Tone = 'plain'): Detail {
  const draw = ({ x, y }: Point) => [
    drawPath(`M${x + 1} ${y - 4}a6 2.5 0 0 1 12 0v8a6 2.5 0 0 1 -12 0zm0 0a6 2.5 0 0 0 12 0`, 'line', tone),
  ];
  return { text, tone, icon: { width: 14, draw } };
}

export function measureDetail({ text, icon, isBadge }: Detail): number {
  if (isBadge) return estimateWidth(text) + 2 * badgePadding;
  return estimateWidth(text) + (icon === undefined ? 0 : icon.width + iconGap);
}

/** Draws a detail to the right of a point. */
export function drawDetail(detail: Detail, left: Point): readonly Shape[] {
  const { text, icon, isBadge, tone = 'muted', ...style } = detail;
  if (isBadge) {
    const box = { x: left.x, y: left.y - 7.5, width: measureDetail(detail), height: 15 };
    return [drawBox(box, 'solid', tone, 8), drawText(text, getCentre(box), { ...style, tone: 'inverse' })];
  }
  const x = left.x + (icon === undefined ? 0 : icon.width + iconGap);
  return [...(icon?.draw(left) ?? []), drawText(text, { x, y: left.y }, { ...style, tone, align: 'start' })];
}
