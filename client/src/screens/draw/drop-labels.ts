import {
  type Box,
  boxesOverlap,
  isBoxClearOfNodes,
  type Point,
  type RingLayout,
} from '../../model/layout/geometry.js';
import { fontFamily } from '../../ui/font.js';
import type { Palette } from '../../ui/theme.js';

/**
 * Maximum number of labels per frame that explain why a message was dropped. Further drops show only a cross.
 */
const maxLabels = 4;

type Drawing = {
  readonly ring: RingLayout;
  readonly colours: Palette;
  readonly fontPx: number;
  /** The boxes of the labels drawn so far in this frame. */
  readonly tags: Box[];
};

/**
 * Draws a short label that says why a message was dropped, to the right or left of the point `at`. Draws
 * nothing if both places would overlap a node or another label.
 */
export function paintDropLabel(
  context: CanvasRenderingContext2D,
  text: string,
  { at, beside }: { readonly at: Point; readonly beside: number },
  scene: Drawing,
): void {
  const { colours, fontPx } = scene;
  context.font = `${fontPx * 0.87}px ${fontFamily}`;
  const [width, height] = [context.measureText(text).width + fontPx, fontPx * 1.4];
  const top = at.y - height / 2;
  const tag = [at.x + beside, at.x - beside - width]
    .map((left): Box => ({ left, right: left + width, top, bottom: top + height }))
    .find((each) => isFree(each, scene));
  if (tag === undefined || scene.tags.length >= maxLabels) return;
  scene.tags.push(tag);
  context.textAlign = 'left';
  context.textBaseline = 'middle';
  context.fillStyle = colours.panel;
  context.strokeStyle = colours.line;
  context.lineWidth = 1;
  context.beginPath();
  context.roundRect(tag.left, tag.top, width, height, fontPx * 0.7);
  context.fill();
  context.stroke();
  context.fillStyle = colours.muted;
  context.fillText(text, tag.left + fontPx * 0.5, at.y);
}

function isFree(tag: Box, { ring, tags }: Drawing): boolean {
  if (tag.left < 0 || tag.right > ring.width) return false;
  return tags.every((other) => !boxesOverlap(tag, other)) && isBoxClearOfNodes(ring, tag);
}
