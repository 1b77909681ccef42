import { type Box, drawText, lineHeight, type Shape, type Size } from './shapes.js';

/** One drawing of a figure, such as the network or the logs. */
export type Panel = {
  /** The space that the panel needs. It must not change during a lesson, or the other panel would move. */
  readonly minSize: Size;
  /** Returns a string that changes whenever the drawing does, so that a live view can skip the others. */
  getContentKey?(): string;
  draw(box: Box): readonly Shape[];
};

/** The picture of a step: a main panel, and optionally a second one below or beside it. */
export type Figure = readonly [main: Panel, second?: Panel];

/** The smallest canvases, in figure units. A phone in portrait is `tall`; in landscape and the projector are `wide`. */
export const minCanvases = { tall: { width: 366, height: 380 }, wide: { width: 580, height: 270 } } as const;

/** Ratio of width to height above which the panels are side by side. */
const wideAspectRatio = 1.85;
const gap = 10;

/** Returns the canvas, in figure units, for an element of this size in CSS pixels. */
export function fitCanvas(element: Size, maxScale: number): Size {
  const { width, height } = minCanvases[isWide(element) ? 'wide' : 'tall'];
  const scale = Math.min(maxScale, element.width / width, element.height / height);
  return { width: element.width / scale, height: element.height / scale };
}

/** Divides a canvas between a figure's panels, in proportion to their needs. */
export function arrangePanels([main, second]: Figure, canvas: Size): readonly (readonly [Panel, Box])[] {
  const whole = { x: 0, y: 0, ...canvas };
  if (second === undefined) return [[main, whole]];
  const [axis, extent] = isWide(canvas) ? (['x', 'width'] as const) : (['y', 'height'] as const);
  const available = canvas[extent] - gap;
  const split = (available * main.minSize[extent]) / (main.minSize[extent] + second.minSize[extent]);
  return [
    [main, { ...whole, [extent]: split }],
    [second, { ...whole, [axis]: split + gap, [extent]: available - split }],
  ];
}

export function drawFigure(figure: Figure, canvas: Size): readonly Shape[] {
  return arrangePanels(figure, canvas).flatMap(([panel, box]) => panel.draw(box));
}

/** Adds a title and further lines to the top left corner of a panel, which must be empty there. */
export function withTitle(panel: Panel, lines: readonly string[]): Panel {
  const drawLines = ({ x, y }: Box) =>
    lines.map((line, i) =>
      drawText(line, { x: x + 2, y: y + (i + 1) * lineHeight }, { align: 'start', isBold: i === 0 }),
    );
  return { ...panel, draw: (box) => [...panel.draw(box), ...drawLines(box)] };
}

function isWide({ width, height }: Size): boolean {
  return width > wideAspectRatio * height;
}
