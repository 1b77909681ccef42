import type { Panel } from '../figure.js';
import {
  type Box,
  centreBox,
  clamp,
  drawBox,
  drawLine,
  drawText,
  estimateWidth,
  getCentre,
  lineHeight,
  moveInside,
  type Shape,
  type Tone,
} from '../shapes.js';

/** An interval on the axis. */
export type Span = { readonly from: number; readonly to: number; readonly tone: Tone };

export type BarRow = {
  readonly label: string;
  /** A reading to show at the right, such as "12 of 40". */
  readonly value?: string | undefined;
  readonly spans: readonly Span[];
  /** Instants to mark, such as the arrivals of heartbeats. */
  readonly ticks?: readonly number[];
};

export type Bars = {
  /** The ends of the axis. Spans are clipped to them. */
  readonly range: readonly [from: number, to: number];
  readonly rows: readonly BarRow[];
  /** Labelled intervals across all rows. One without a length is a line, such as "now". */
  readonly marks?: readonly (Span & { readonly label: string })[];
};

const rowHeights = { min: 32, max: 52 };
const maxWidth = 560;

/** Returns a panel of horizontal bars on one axis: intervals of time, or quantities that start at zero. */
export function bars({ range: [min, max], rows, marks = [] }: Bars): Panel {
  const draw = (bounds: Box): readonly Shape[] => {
    const rowHeight = Math.min(rowHeights.max, (bounds.height - lineHeight - 2) / rows.length);
    const height = rows.length * rowHeight;
    const box = centreBox(getCentre(bounds), {
      width: Math.min(maxWidth, bounds.width - 4),
      height: height + lineHeight + 2,
    });
    const getX = (value: number): number => box.x + box.width * clamp((value - min) / (max - min || 1), 0, 1);
    const getExtent = ({ from, to }: Span) => ({ x: getX(from), width: getX(to) - getX(from) });
    const getBar = (row: number) => ({
      y: box.y + row * rowHeight + lineHeight + 2,
      height: (rowHeight - lineHeight) * 0.55,
    });
    const drawRow = ({ label, value, spans, ticks = [] }: BarRow, i: number): readonly Shape[] => {
      const textY = box.y + i * rowHeight + lineHeight / 2;
      const bar = getBar(i);
      const y = bar.y + bar.height / 2;
      return [
        drawLine({ x: getX(min), y }, { x: getX(max), y }, 'guide'),
        ...spans
          .filter((span) => getExtent(span).width > 0)
          .map((span) => drawBox({ ...getExtent(span), ...bar }, 'solid', span.tone, 2)),
        ...ticks
          .filter((tick) => tick >= min && tick <= max)
          .map((tick) =>
            drawLine({ x: getX(tick), y: bar.y - 2 }, { x: getX(tick), y: bar.y + bar.height + 2 }),
          ),
        drawText(label, { x: box.x, y: textY }, { align: 'start' }),
        ...(value === undefined
          ? []
          : [drawText(value, { x: getX(max), y: textY }, { align: 'end', isBold: true })]),
      ];
    };
    const drawMark = (mark: Span & { readonly label: string }): readonly Shape[] => {
      const { x, width } = getExtent(mark);
      const size = { width: estimateWidth(mark.label), height: lineHeight };
      const label = moveInside(
        centreBox({ x: x + width / 2, y: box.y + height + lineHeight / 2 }, size),
        box,
      );
      // A mark has one part in each row, so that it does not cross the rows' labels.
      const drawPart = (i: number): Shape => {
        const bar = getBar(i);
        const [y, bottom] = [bar.y - 2, bar.y + bar.height + 2];
        return width > 0
          ? drawBox({ x, y, width, height: bottom - y }, 'tint', mark.tone, 2)
          : drawLine({ x, y }, { x, y: bottom }, 'line', mark.tone);
      };
      return [
        ...rows.map((_, i) => drawPart(i)),
        drawText(mark.label, getCentre(label), { tone: mark.tone, isBold: true }),
      ];
    };
    return [...rows.flatMap(drawRow), ...marks.flatMap(drawMark)];
  };
  return { minSize: { width: 200, height: rows.length * rowHeights.min + lineHeight + 2 }, draw };
}
