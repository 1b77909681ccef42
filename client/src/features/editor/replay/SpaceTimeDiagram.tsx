import type { RunEvent } from '@quorate/shared/assignments';
import { listNodeIds } from '@quorate/shared/sdk';
import { useMemo } from 'preact/hooks';
import { useSize } from '../../../ui/hooks/useSize.js';
import { crownPath } from '../../../ui/icons.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import { editorText } from '../text/index.js';
import { EventList } from './EventList.js';
import type { RunReplay } from './run-replay.js';
import { createRowScale, listNodeSpans, listPartitionSpans, type MessagePath } from './space-time.js';
import './space-time.css';

/** Converts nodes and indexes of events to pixels. */
type Axes = {
  readonly columnWidth: number;
  readonly rowHeight: number;
  x(node: string): number;
  y(index: number): number;
};
type Props = { readonly replay: RunReplay; readonly axes: Axes };

/** Maximum number of messages drawn, because a program can flood the network. */
const maxPaths = 5_000;
/** A message that spans more rows is drawn faintly, because many such lines would hide the nodes' own. */
const maxNearRows = 6;
const crossPath = 'm-4 -4l8 8m0 -8l-8 8';

/**
 * Draws a run beside its list of events, with a column for each node. Each event has a row of the same height,
 * so a burst of messages is as readable as a long wait.
 */
export function SpaceTimeDiagram({ replay }: { readonly replay: RunReplay }) {
  const { ref, size } = useSize<HTMLDivElement>();
  const nodes = listNodeIds(replay.recording.spec.nodeCount);
  const listed = replay.listed.value;
  const isLarge = nodes.length > 9;
  const columnWidth = Math.max(isLarge ? 11 : 20, Math.floor((0.35 * size.width) / nodes.length));
  const width = columnWidth * nodes.length;
  // A narrow description needs up to three lines.
  const rowLines = size.width - width < 330 ? 3 : 2;
  const rowHeight = 15 * rowLines + 2;
  // Stepping redraws only the selection.
  const { axes, drawing } = useMemo(() => {
    const toRow = createRowScale(listed.map(({ index }) => index));
    const axes: Axes = {
      columnWidth,
      rowHeight,
      x: (node) => (nodes.indexOf(node) + 0.5) * columnWidth,
      y: (index) => (toRow(index) + 0.5) * rowHeight,
    };
    return { axes, drawing: <WholeRun replay={replay} axes={axes} /> };
  }, [listed, columnWidth, rowHeight]);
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
          aria-hidden="true"
        >
          {drawing}
          <Selection replay={replay} axes={axes} />
        </svg>
      </EventList>
      <Legend replay={replay} />
    </div>
  );
}

function WholeRun({ replay, axes }: Props) {
  const { recording } = replay;
  const { x, y, columnWidth } = axes;
  const listed = replay.listed.value;
  const indexes = new Set<number | null>(listed.map(({ index }) => index));
  return (
    <>
      {listPartitionSpans(recording).flatMap(({ start, end, value }) =>
        value.map((node) => (
          <rect
            key={start + node}
            class="lane-partition"
            x={x(node) - columnWidth / 2}
            y={y(start)}
            width={columnWidth}
            height={y(end) - y(start)}
          />
        )),
      )}
      {listNodeIds(recording.spec.nodeCount).map((node) => (
        <Lifeline key={node} {...{ replay, axes, node }} />
      ))}
      {replay.messages
        .filter(({ sentAt, receivedAt, faultAt }) =>
          [sentAt, receivedAt, faultAt].some((at) => indexes.has(at)),
        )
        .slice(-maxPaths)
        .map((path, i) => (
          <MessageLine key={i} {...{ replay, axes, path }} emphasis="" />
        ))}
      {listed.map(
        ({ event, index }) =>
          'node' in event && <EventMark key={index} event={event} x={x(event.node)} y={y(index)} />,
      )}
      {recording.failure?.violation.nodes.map((node, i) => (
        <g key={i} class="lane-violation" transform={`translate(${x(node)} ${y(recording.events.length)})`}>
          <circle r={9} />
          <text>!</text>
        </g>
      ))}
    </>
  );
}

function Lifeline({ replay: { recording }, axes: { x, y }, node }: Props & { readonly node: string }) {
  const spans = listNodeSpans(recording, node);
  return (
    <>
      <path class="lane-life" d={`M${x(node)} 0V${y(spans[0]?.start ?? recording.events.length)}`} />
      {spans.map(({ start, end, value }) => (
        <path
          key={start}
          class={`lane-life ${value === null ? 'crashed' : value.isLeader ? 'leading' : ''}`}
          style={value === null ? {} : { stroke: getEpochColourCssVar(value.epoch) }}
          d={`M${x(node)} ${y(start)}V${y(end)}`}
        />
      ))}
    </>
  );
}

function isCrash(event: RunEvent): boolean {
  return event.kind === 'crash' || (event.kind === 'step' && event.after === null);
}

function EventMark({ event, x, y }: { readonly event: RunEvent; readonly x: number; readonly y: number }) {
  if (isCrash(event)) return <path class="lane-crash" d={`M${x} ${y}${crossPath}`} />;
  if (event.kind !== 'step') return null;
  const { role, epoch = 1 } = event.after?.display ?? {};
  const style = { fill: getEpochColourCssVar(epoch) };
  return role === 'leader' && event.before?.display.role !== role ? (
    <path style={style} d={crownPath} transform={`translate(${x - 9} ${y - 8}) scale(0.75)`} />
  ) : (
    <circle class="lane-step" style={style} cx={x} cy={y} r={4.5} />
  );
}

function Selection({ replay, axes }: Props) {
  const [index, event] = [replay.index.value, replay.event.value];
  return (
    <>
      {replay.messages
        .filter(({ sentAt, receivedAt, faultAt }) => [sentAt, receivedAt, faultAt].includes(index))
        .map((path, i) => (
          <MessageLine
            key={i}
            {...{ replay, axes, path }}
            emphasis={path.receivedAt === index ? 'incoming' : 'outgoing'}
          />
        ))}
      {event !== undefined && 'node' in event && (
        <circle class="lane-selection" cx={axes.x(event.node)} cy={axes.y(index)} r={8} />
      )}
    </>
  );
}

function MessageLine({
  replay,
  axes,
  path,
  emphasis,
}: Props & { readonly path: MessagePath; readonly emphasis: '' | 'incoming' | 'outgoing' }) {
  const { from, to, sentAt, receivedAt, faultAt, fate } = path;
  const [x, y] = [axes.x(from), axes.y(sentAt)];
  // A node that the test plays has no steps, so nothing records what it receives.
  const arrives = receivedAt !== null || (fate === 'normal' && replay.recording.scriptedNodes.includes(to));
  const distance = axes.x(to) - x;
  const dx = arrives ? distance : distance - 0.4 * Math.sign(distance) * axes.columnWidth;
  const endAt = receivedAt ?? faultAt;
  const dy = endAt === null ? 0.7 * axes.rowHeight : axes.y(endAt) - y;
  const length = Math.hypot(dx, dy) - (receivedAt === null ? 0 : 6);
  const line = from === to ? `M0 0Q${length / 2} -18 ${length} -2` : `M0 0H${length}`;
  const appearance = emphasis || (dy > maxNearRows * axes.rowHeight ? 'distant' : '');
  const target = endAt === null || (endAt === replay.index.peek() && emphasis !== '') ? sentAt : endAt;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the list's rows and keys select the same events
    <g class={`lane-message ${fate} ${appearance}`} onClick={() => replay.select(Math.max(0, target))}>
      <g transform={`translate(${x} ${y}) rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`}>
        <path class="lane-line" d={line} />
        {arrives && <path d={`M${length - 6} -3l6 3l-6 3`} />}
        <rect class="lane-target" x={10} y={-4} width={Math.max(0, length - 14)} height={8} />
      </g>
      {fate === 'lost' && <path d={`M${x + dx} ${y + dy}${crossPath}`} />}
    </g>
  );
}

/** Explains the marks that occur in a run. */
function Legend({ replay: { recording, messages } }: Pick<Props, 'replay'>) {
  const { events } = recording;
  const marks = [
    {
      name: 'leader',
      occurs: events.some((event) => event.kind === 'step' && event.after?.display.role === 'leader'),
      sample: <path class="lane-life leading" d="M12 0V14" />,
    },
    ...(['lost', 'delayed', 'duplicated'] as const).map((fate) => ({
      name: fate,
      occurs: messages.some((path) => path.fate === fate),
      sample: (
        <g class={`lane-message ${fate}`}>
          <path class="lane-line" d={fate === 'lost' ? `M0 7H18${crossPath}` : 'M0 7H24'} />
        </g>
      ),
    })),
    {
      name: 'crashed',
      occurs: events.some(isCrash),
      sample: <path class="lane-crash" d={`M12 7${crossPath}`} />,
    },
    {
      name: 'partitioned',
      occurs: events.some(({ kind }) => kind === 'partition'),
      sample: <rect class="lane-partition" width={24} height={14} />,
    },
  ] as const;
  return (
    <p class="lane-legend" aria-hidden="true">
      {marks
        .filter(({ occurs }) => occurs)
        .map(({ name, sample }) => (
          <span key={name}>
            <svg width={24} height={14} aria-hidden="true">
              {sample}
            </svg>{' '}
            {editorText.value.legend[name]}
          </span>
        ))}
    </p>
  );
}
