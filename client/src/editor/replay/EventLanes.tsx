import type { RunEvent } from '@quorate/grader/assignments';
import { listNodeIds } from '@quorate/grader/sdk';
import { useMemo } from 'preact/hooks';
import { drawCrown } from '../../figure/parts/card.js';
import { drawEvent, drawLifeline, drawMessage } from '../../figure/parts/lanes.js';
import { ShapeView } from '../../figure/ShapeView.js';
import {
  drawBox,
  drawCircle,
  drawCross,
  drawLine,
  fontSize,
  getDirection,
  type Point,
  type Shape,
  truncate,
} from '../../figure/shapes.js';
import { useSize } from '../../ui/hooks/observers.js';
import { EventList } from './EventList.js';
import { involvesEvent, toArrow } from './figures.js';
import type { RunReplay } from './run-replay.js';
import { createRowScale, listNodeSpans, listPartitionSpans, type MessagePath } from './space-time.js';
import './replay.css';

type Axes = {
  readonly columnWidth: number;
  readonly rowHeight: number;
  /** Returns the position of the event with this index on a node's lane, in pixels. */
  locate(node: string, index: number): Point;
};
type Props = { readonly replay: RunReplay; readonly axes: Axes };

/** Maximum number of messages drawn, because a program can flood the network. */
const maxPaths = 2_000;
/** Distance from an arrowhead to the centre of the step that receives it. */
const headGap = 8;

/** Draws a run as a sequence diagram beside its list of events. Each event has a row, whose text is its label. */
export function EventLanes({ replay }: Pick<Props, 'replay'>) {
  const { ref, size } = useSize<HTMLDivElement>();
  const nodes = listNodeIds(replay.recording.spec.nodeCount);
  const listed = replay.listed.value;
  const isLarge = nodes.length > 9;
  const columnWidth = Math.max(isLarge ? 11 : 20, Math.floor((0.35 * size.width) / nodes.length));
  const width = columnWidth * nodes.length;
  // A narrow description needs up to three lines.
  const rowLines = size.width - width < 330 ? 3 : 2;
  const rowHeight = 15 * rowLines + 2;
  // Stepping redraws only the selected event's messages.
  const { axes, drawing } = useMemo(() => {
    const toRow = createRowScale(listed.map(({ index }) => index));
    const locate: Axes['locate'] = (node, index) => ({
      x: (nodes.indexOf(node) + 0.5) * columnWidth,
      y: (toRow(index) + 0.5) * rowHeight,
    });
    const axes = { columnWidth, rowHeight, locate };
    return { axes, drawing: <WholeRun replay={replay} axes={axes} /> };
  }, [listed, columnWidth, rowHeight]);
  const selected = replay.messages.filter((path) => involvesEvent(path, replay.index.value));
  return (
    <div
      ref={ref}
      style={{ '--diagram-width': `${width}px`, '--row-height': `${rowHeight}px`, '--row-lines': rowLines }}
    >
      <EventList replay={replay}>
        <div class="lane-names" aria-hidden="true">
          {nodes.map((id, i) => (
            <span key={id} style={{ width: `${columnWidth}px` }}>
              {isLarge ? i % 3 === 0 && i + 1 : id}
            </span>
          ))}
        </div>
        <svg
          class="lane-drawing"
          width={width}
          height={(listed.length + (replay.recording.failure ? 1 : 0)) * rowHeight}
          font-size={fontSize}
          aria-hidden="true"
        >
          {drawing}
          {selected.slice(-maxPaths).map((path, i) => (
            <Message key={i} {...{ replay, axes, path }} />
          ))}
        </svg>
      </EventList>
    </div>
  );
}

function renderShapes(shapes: readonly Shape[]) {
  return shapes.map((shape, i) => <ShapeView key={i} shape={shape} />);
}

function WholeRun({ replay, axes }: Props) {
  const { recording } = replay;
  const { locate, columnWidth } = axes;
  const listed = replay.listed.value;
  const last = recording.events.length;
  const indexes = new Set<number | null>(listed.map(({ index }) => index));
  const partitions = listPartitionSpans(recording).flatMap(({ start, end, value }) =>
    value.map((node) => {
      const { x, y } = locate(node, start);
      return drawBox(
        { x: x - columnWidth / 2, y, width: columnWidth, height: locate(node, end).y - y },
        'wash',
        'fault',
      );
    }),
  );
  const lifelines = listNodeIds(recording.spec.nodeCount).flatMap((node) => [
    drawLifeline(locate(node, -1), locate(node, last)),
    ...listNodeSpans(recording, node).flatMap(({ start, end, value }) => {
      const ends = [locate(node, start), locate(node, end)] as const;
      if (value === null) return drawLifeline(...ends, true);
      return value.isLeader ? drawLine(...ends, 'thick') : [];
    }),
  ]);
  const violations = (recording.failure?.violation.nodes ?? []).flatMap((at) =>
    drawEvent({ at, text: '!', tone: 'fault', paint: 'solid', isBold: true }, locate(at, last)),
  );
  const paths = replay.messages.filter(({ sentAt, receivedAt, faultAt }) =>
    [sentAt, receivedAt, faultAt].some((at) => indexes.has(at)),
  );
  return (
    <>
      {renderShapes([...partitions, ...lifelines])}
      <g class="lane-unselected">
        {paths.slice(-maxPaths).map((path, i) => (
          <Message key={i} {...{ replay, axes, path }} />
        ))}
      </g>
      {renderShapes([...listed.flatMap(({ event, index }) => drawStep(event, index, axes)), ...violations])}
    </>
  );
}

/** Marks an event on its node's lane: a crash with a cross, a new epoch with its number, and a new leader with a crown. */
function drawStep(event: RunEvent, index: number, { locate }: Axes): readonly Shape[] {
  if (event.kind !== 'step' && event.kind !== 'crash') return [];
  const [at, centre] = [event.node, locate(event.node, index)];
  if (event.kind === 'crash' || event.after === null) return [drawCross(centre)];
  const [before, { role, epoch }] = [event.before?.display, event.after.display];
  const dot = drawCircle(centre, 4, 'outline', 'muted');
  if (role === 'leader' && before?.role !== role) return [dot, drawCrown({ ...centre, y: centre.y - 12 })];
  return epoch === undefined || epoch === before?.epoch
    ? [dot]
    : drawEvent({ at, text: truncate(`${epoch}`, 2 * fontSize) }, centre);
}

/** Draws a message. A click selects its receipt, and a second click selects its sender. */
function Message({ replay, axes: { locate, rowHeight }, path }: Props & { readonly path: MessagePath }) {
  const { sentAt, receivedAt, faultAt, fate } = path;
  const endAt = receivedAt ?? faultAt;
  const from = locate(path.from, sentAt);
  const end = locate(path.to, endAt ?? sentAt);
  const y = end.y + (endAt === null ? 0.7 * rowHeight : 0);
  const direction = getDirection(from, { x: end.x, y });
  const gap = receivedAt === null ? 0 : headGap;
  const to = { x: end.x - gap * direction.x, y: y - gap * direction.y };
  // A node that the test plays has no steps, so nothing records what it receives.
  const arrives =
    receivedAt !== null || (fate === 'normal' && replay.recording.scriptedNodes.includes(path.to));
  const select = () =>
    replay.select(Math.max(0, endAt === null || endAt === replay.index.peek() ? sentAt : endAt));
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the list's rows and keys select the same events
    <g onClick={select}>
      {renderShapes(drawMessage(toArrow(path, arrives), from, to))}
      <path class="lane-target" d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
    </g>
  );
}
