import { splitGraphemes } from '@quorate/shared/core';
import { fontFamily } from './font.js';

/** Maximum number of cached text widths. The same names and states are measured repeatedly. */
const maxCachedWidths = 500;
const widths = new Map<string, number>();
let context: CanvasRenderingContext2D | null = null;

/**
 * Joins as many of `parts` as fit into `maxWidth` CSS pixels. Truncates the first part if even that is too
 * long.
 */
export function fitTextParts(
  parts: readonly string[],
  maxWidth: number,
  fontPx: number,
  weight: 400 | 600,
): string {
  for (let count = parts.length; count > 1; count--) {
    const text = parts.slice(0, count).join(' · ');
    if (measureTextWidth(text, fontPx, weight) <= maxWidth) return text;
  }
  return shortened(parts[0] ?? '', maxWidth, fontPx, weight);
}

/**
 * Fits text parts into at most `maxLines` lines. If the first part is too long for one line, it is wrapped at
 * spaces and hyphens. If it still does not fit, the detail after its colon is omitted.
 */
export function fitTextLines(
  parts: readonly string[],
  maxWidth: number,
  fontPx: number,
  maxLines: number,
): readonly string[] {
  const first = parts[0] ?? '';
  if (measureTextWidth(first, fontPx, 400) <= maxWidth) return [fitTextParts(parts, maxWidth, fontPx, 400)];
  const lines: string[] = [];
  for (const word of first.replaceAll('-', '- ').split(' ')) {
    const longer = `${lines.at(-1)}${lines.at(-1)?.endsWith('-') ? '' : ' '}${word}`;
    const isOnLine = lines.length === maxLines || measureTextWidth(longer, fontPx, 400) <= maxWidth;
    if (lines.length > 0 && isOnLine) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  const fitted = lines.map((line) => shortened(line, maxWidth, fontPx, 400));
  const [summary = '', detail] = first.split(': ');
  const isTruncated = fitted.some((line, i) => line !== lines[i]);
  return isTruncated && detail !== undefined ? fitTextLines([summary], maxWidth, fontPx, maxLines) : fitted;
}

function shortened(text: string, maxWidth: number, fontPx: number, weight: 400 | 600): string {
  if (measureTextWidth(text, fontPx, weight) <= maxWidth) return text;
  const letters = splitGraphemes(text);
  for (let count = letters.length - 1; count > 1; count--) {
    const short = `${letters.slice(0, count).join('').trimEnd()}…`;
    if (measureTextWidth(short, fontPx, weight) <= maxWidth) return short;
  }
  return `${letters[0] ?? ''}…`;
}

/** Returns the width of a line of text in CSS pixels. */
export function measureTextWidth(text: string, fontPx: number, weight: 400 | 600): number {
  const font = `${weight} ${fontPx}px ${fontFamily}`;
  const key = `${font} ${text}`;
  const known = widths.get(key);
  if (known !== undefined) return known;
  context ??= document.createElement('canvas').getContext('2d');
  if (context === null) return 0;
  context.font = font;
  const { width } = context.measureText(text);
  if (widths.size >= maxCachedWidths) widths.clear();
  widths.set(key, width);
  return width;
}
