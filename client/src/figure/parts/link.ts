import {
  centreBox,
  drawCross,
  drawLine,
  drawPath,
  getDirection,
  interpolate,
  type LinkEnds,
  type LinkLine,
  type Point,
  type Shape,
} from '../shapes.js';

/** A connection between two actors. */
export type Link = {
  readonly ends: LinkEnds;
  readonly fault?: 'cut' | 'slow' | undefined;
  /** How far along the link its cross is, as a fraction from the first end. The default is the middle. */
  readonly crossAt?: number;
  readonly isSelected?: boolean;
  /** The name of the link's button. Without one, the link cannot be selected. */
  readonly label?: string | undefined;
};

type PlacedLink = Link & LinkLine;

const wave = { length: 16, amplitude: 3 };
const buttonSize = { width: 28, height: 28 };

/** Draws links as faint lines. A cut link has a cross, and a slow one is wavy. */
export function drawLinks(links: readonly PlacedLink[]): readonly Shape[] {
  const lines = links.filter(({ label }) => label !== undefined);
  return [...links.flatMap(drawLink), ...(lines.length === 0 ? [] : [{ type: 'link-area', lines } as const])];
}

export function drawLinkButton(link: PlacedLink): readonly Shape[] {
  const { label, ends } = link;
  if (label === undefined) return [];
  return [
    {
      type: 'target',
      box: centreBox(locateCross(link), buttonSize),
      label,
      subject: { link: ends },
      isKeyboardOnly: true,
    },
  ];
}

export function locateCross({ from, to, crossAt = 0.5 }: PlacedLink): Point {
  return interpolate(from, to, crossAt);
}

function drawLink(link: PlacedLink): readonly Shape[] {
  const { from, to, fault, isSelected } = link;
  if (fault === 'slow') return [drawPath(formatWave(from, to), isSelected ? 'thick' : 'pale', 'fault')];
  const paint = isSelected ? 'thick' : 'faint';
  if (fault === 'cut') return [drawLine(from, to, paint, 'fault'), drawCross(locateCross(link))];
  return [drawLine(from, to, paint, isSelected ? 'plain' : 'muted')];
}

function formatWave(from: Point, to: Point): string {
  const bends = Math.max(2, Math.round((2 * Math.hypot(to.x - from.x, to.y - from.y)) / wave.length));
  const [dx, dy] = [(to.x - from.x) / bends, (to.y - from.y) / bends];
  const { x, y } = getDirection(from, to);
  const control = `${dx / 2 - 2 * wave.amplitude * y} ${dy / 2 + 2 * wave.amplitude * x}`;
  return `M${from.x} ${from.y}q${control} ${dx} ${dy}${`t${dx} ${dy}`.repeat(bends - 1)}`;
}
