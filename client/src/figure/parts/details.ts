import { redact } from '../../ui/redaction/redact.js';
import {
  drawBox,
  drawCircle,
  drawCross,
  drawPath,
  drawText,
  estimateWidth,
  formatArc,
  getCentre,
  type Point,
  type Shape,
  type Tone,
  truncate,
} from '../shapes.js';
import { figureText } from '../text.js';

/** One line about a node: text after an optional icon. */
export type Detail = {
  readonly text: string;
  /** What replaces the text if space is short, longest first. */
  readonly shortForms?: readonly string[];
  readonly tone?: Tone | undefined;
  readonly isEnclosed?: boolean;
  readonly isBold?: boolean;
  readonly isStruck?: boolean;
  /** Frames the text, which marks the viewer's own node. A solid background would mean a leader. */
  readonly isBadge?: boolean;
  readonly icon?: { readonly width: number; draw(left: Point): readonly Shape[] };
};

const iconGap = 4;
const dotWidth = 10;
const maxDots = 7;
const badgePadding = 7;

/** Returns a count such as "2 votes, needs 3", with a dot for each member of the quorum. It shortens to "2/3 votes". */
export function countTowardsQuorum(
  what: keyof typeof figureText.value.counted,
  count: number,
  needed: number,
): Detail {
  const { counted, tally, fraction } = figureText.value;
  const shown = Math.min(count, needed);
  // Beside a value, a count without its noun would seem to count the copies of that value.
  const countsValue = what === 'copies' || what === 'accepts' || what === 'acks';
  // The size of a quorum comes from another tab.
  const total = Math.max(count, needed);
  const dotCount = total <= maxDots ? total : 0;
  const draw = ({ x, y }: Point) =>
    Array.from({ length: dotCount }, (_, i) =>
      drawCircle({ x: x + (i + 0.5) * dotWidth, y }, 3.2, i < count ? 'solid' : 'outline'),
    );
  return {
    text: tally(count, needed, counted[what](count)),
    shortForms: [
      fraction(shown, needed, counted[what](needed)),
      ...(countsValue ? [`${shown}/${needed}`] : []),
    ],
    tone: 'plain',
    isBold: true,
    icon: { width: dotCount * dotWidth, draw },
  };
}

/** Returns the same count without its fractions, because a beginner reads "2/2" as all of two nodes. */
export function countInWords(...count: Parameters<typeof countTowardsQuorum>): Detail {
  return { ...countTowardsQuorum(...count), shortForms: [] };
}

/** Returns a red cross with the words for a crash. */
export function describeCrash(text: string): Detail {
  const draw = ({ x, y }: Point) => [drawCross({ x: x + 6, y }, 4.5)];
  return { text, tone: 'fault', isBold: true, icon: { width: 13, draw } };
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
  const { text, icon, isBadge, shortForms: _, tone = 'muted', ...style } = detail;
  if (isBadge) {
    const box = { x: left.x, y: left.y - 7.5, width: measureDetail(detail), height: 15 };
    return [
      drawBox(box, 'card', tone, 8),
      drawText(text, getCentre(box), { ...style, tone, isEnclosed: true }),
    ];
  }
  const x = left.x + (icon === undefined ? 0 : icon.width + iconGap);
  return [...(icon?.draw(left) ?? []), drawText(text, { x, y: left.y }, { ...style, tone, align: 'start' })];
}

/** Returns the longest form of a detail that fits, with its icon, or undefined if none does. */
export function shortenDetail(detail: Detail, maxWidth: number): Detail | undefined {
  return [detail.text, ...(detail.shortForms ?? [])]
    .map((text) => ({ ...detail, text }))
    .find((form) => measureDetail(form) <= maxWidth);
}

/** Makes a detail fit one line. If no form does, it loses its icon, then what follows a comma, and then its end. */
export function fitDetail(detail: Detail, maxWidth: number): Detail {
  const { icon: _, ...plain } = detail;
  const [head = ''] = redact(detail.text).split(', ');
  return (
    shortenDetail(detail, maxWidth) ??
    shortenDetail(plain, maxWidth) ?? { ...plain, text: truncate(head, maxWidth) }
  );
}

/** Breaks a detail that has no form that fits into lines, after a comma if possible. */
export function wrapDetail(detail: Detail, maxWidth: number): readonly Detail[] {
  if (shortenDetail(detail, maxWidth)) return [detail];
  const words = redact(detail.text).split(' ');
  const take = (count: number): Detail => ({ ...detail, text: words.slice(0, count).join(' ') });
  const fitting = words.filter((_word, i) => i === 0 || measureDetail(take(i + 1)) <= maxWidth);
  const count = 1 + fitting.findLastIndex((word) => word.endsWith(',')) || fitting.length;
  const { icon: _, ...plain } = detail;
  const rest = words.slice(count).join(' ');
  return [take(count), ...(rest === '' ? [] : wrapDetail({ ...plain, text: rest }, maxWidth))];
}
