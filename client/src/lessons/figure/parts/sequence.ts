import type { Panel } from '../figure.js';
import {
  type Box,
  centreBox,
  drawBox,
  drawLine,
  drawText,
  estimateWidth,
  getCentre,
  lineHeight,
  moveInside,
  type Shape,
} from '../shapes.js';
import { type Actor, crownHeight, drawActor, listCaptionLines } from './actor.js';
import { type Arrow, drawArrow, listLabelLines } from './arrow.js';
import { type Detail, drawDetail, measureDetail } from './details.js';

/** Something that happens at one actor, such as a write to its disk. */
export type LocalEvent = Detail & { readonly at: string };

export type Sequence = {
  readonly actors: readonly Actor[];
  /** What happened, oldest first. The items of one row are concurrent. Empty rows are skipped. */
  readonly rows: readonly (readonly (Arrow | LocalEvent)[])[];
  /** The number of rows to reserve. If there are more, the oldest are omitted. */
  readonly rowCount: number;
  /** The number of caption lines to reserve, including the name. */
  readonly captionLines?: number;
};

const radius = 11;
const rowHeights = { min: 25, max: 44 };
const maxLaneWidth = 210;
/** Vertical distance between concurrent arrows that would otherwise overlap. */
const stagger = 5;

/** Returns a sequence diagram: a vertical line for each actor, and the labelled messages in order. */
export function sequence({ actors, rows, rowCount, captionLines = 2 }: Sequence): Panel {
  const captionTop = crownHeight + 2 * radius + 4;
  const headerHeight = captionTop + captionLines * lineHeight;
  const draw = (box: Box): readonly Shape[] => {
    const laneWidth = Math.min(maxLaneWidth, box.width / (actors.length - 0.2 * Number(actors.length < 4)));
    const lanes = new Map(
      actors.map(({ id }, i) => [id, getCentre(box).x + (i - (actors.length - 1) / 2) * laneWidth]),
    );
    const rowHeight = Math.min(rowHeights.max, (box.height - headerHeight) / rowCount);
    const top = box.y + headerHeight;
    const drawLane = (actor: Actor): readonly Shape[] => {
      const x = lanes.get(actor.id) ?? 0;
      return [
        drawLine({ x, y: top + 2 }, { x, y: top + rowCount * rowHeight }, 'guide'),
        ...drawActor(actor, { x, y: box.y + crownHeight + radius + 1 }, radius),
        ...listCaptionLines(actor)
          .slice(0, captionLines)
          .flatMap((line, i) =>
            drawDetail(line, {
              x: x - measureDetail(line) / 2,
              y: box.y + captionTop + (i + 0.5) * lineHeight,
            }),
          ),
      ];
    };
    const shown = rows.filter(({ length }) => length > 0).slice(-rowCount);
    return [
      ...actors.flatMap(drawLane),
      ...shown.flatMap((items, i) => {
        const row = { ...box, y: top + i * rowHeight, height: rowHeight };
        return [
          ...drawArrows(
            items.filter((item) => 'from' in item),
            lanes,
            row,
          ),
          ...items.flatMap((item) => ('at' in item ? drawLocalEvent(item, lanes, row) : [])),
        ];
      }),
    ];
  };
  return { minSize: { width: 320, height: headerHeight + rowCount * rowHeights.min }, draw };
}

/** Draws concurrent messages, shortest first. A label is repeated only on arrows that do not overlap. */
function drawArrows(
  arrows: readonly Arrow[],
  lanes: ReadonlyMap<string, number>,
  row: Box,
): readonly Shape[] {
  const spans = arrows
    .flatMap((arrow) => {
      const [from, to] = [lanes.get(arrow.from), lanes.get(arrow.to)];
      if (from === undefined || to === undefined || from === to) return [];
      return {
        arrow,
        from,
        to,
        left: Math.min(from, to),
        right: Math.max(from, to),
        text: listLabelLines(arrow).join(' '),
      };
    })
    .toSorted((a, b) => a.right - a.left - (b.right - b.left));
  const y = getCentre(row).y + 6;
  return spans.flatMap(({ arrow, from, to, left, right, text }, i) => {
    const earlier = spans.slice(0, i);
    const covered = earlier.filter((other) => other.left < right && left < other.right);
    const lineY = y + covered.length * stagger;
    const shapes = drawArrow(arrow, { x: from, y: lineY }, { x: to, y: lineY });
    const width = estimateWidth(text);
    if (text === '' || (width + 8 < right - left ? covered : earlier).some((other) => other.text === text))
      return shapes;
    // The label goes over the part of the arrow that extends beyond the shorter ones.
    const inner = covered.at(-1);
    const x =
      inner === undefined
        ? (left + right) / 2
        : inner.left === left
          ? (inner.right + right) / 2
          : (left + inner.left) / 2;
    const box = moveInside(centreBox({ x, y: y - 10 }, { width, height: lineHeight - 2 }), row);
    const { tone, tracked } = arrow;
    return [
      ...shapes,
      drawText(text, getCentre(box), { tone, isBold: true }),
      ...(tracked === undefined
        ? []
        : [{ type: 'target', box, label: text, subject: { message: tracked } } as const]),
    ];
  });
}

function drawLocalEvent(
  { at, tone = 'plain', ...detail }: LocalEvent,
  lanes: ReadonlyMap<string, number>,
  row: Box,
): readonly Shape[] {
  const x = lanes.get(at);
  if (x === undefined) return [];
  const { y } = getCentre(row);
  const box = moveInside(
    centreBox({ x, y }, { width: measureDetail(detail) + 12, height: lineHeight + 4 }),
    row,
  );
  return [drawBox(box, 'outline', tone), ...drawDetail({ ...detail, tone }, { x: box.x + 6, y })];
}
