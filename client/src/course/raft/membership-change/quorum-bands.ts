import type { Panel } from '../../../figure/figure.js';
import {
  type Box,
  drawBox,
  drawCircle,
  drawText,
  lineHeight,
  type Shape,
  type Tone,
} from '../../../figure/shapes.js';

/** A configuration, drawn as a band under its voters. */
export type QuorumBand = {
  readonly label: string;
  readonly tone: Tone;
  /** Whether each voter counts towards the majority, starting with the leftmost node. */
  readonly counted: readonly boolean[];
};

const rowCount = 3;
const rowHeight = 36;
const bandHeight = 16;

/** Adds bands under a panel that shows `nodeCount` nodes in columns of equal width. */
export function withQuorumBands(nodes: Panel, nodeCount: number, bands: readonly QuorumBand[]): Panel {
  const bandsHeight = rowCount * rowHeight;
  const draw = (box: Box): readonly Shape[] => {
    const [columnWidth, height] = [box.width / nodeCount, box.height - bandsHeight];
    const drawBand = ({ label, tone, counted }: QuorumBand, row: number): readonly Shape[] => {
      const [x, y] = [box.x + 8, box.y + height + row * rowHeight + lineHeight + 2];
      return [
        drawText(label, { x, y: y - lineHeight / 2 }, { align: 'start', isBold: true, tone }),
        drawBox({ x, y, width: counted.length * columnWidth - 16, height: bandHeight }, 'tint', tone, 8),
        ...counted.map((isCounted, i) =>
          drawCircle(
            { x: box.x + (i + 0.5) * columnWidth, y: y + bandHeight / 2 },
            5,
            isCounted ? 'solid' : 'outline',
            tone,
          ),
        ),
      ];
    };
    return [...nodes.draw({ ...box, height }), ...bands.slice(0, rowCount).flatMap(drawBand)];
  };
  return { minSize: { ...nodes.minSize, height: nodes.minSize.height + bandsHeight }, draw };
}
