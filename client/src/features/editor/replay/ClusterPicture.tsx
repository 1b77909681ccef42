import type { RunEvent } from '@quorate/shared/assignments';
import { truncateText } from '@quorate/shared/core';
import { crownPath } from '../../../ui/icons.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import { editorText } from '../text/index.js';
import type { ClusterState, ReplayedNode } from './cluster-state.js';
import './cluster-picture.css';

type Point = { readonly x: number; readonly y: number };
type Arrow = {
  readonly from: string;
  readonly to: string;
  readonly kind: 'incoming' | 'outgoing' | 'disturbed';
};

/** Larger clusters are drawn without captions and links. */
const maxCaptionedNodes = 7;
const maxCaptionLength = 14;

type Props = { readonly cluster: ClusterState; readonly event: RunEvent };

/** Draws the cluster after an event, with the messages that the event received and sent. */
export function ClusterPicture({ cluster: { nodes, side }, event }: Props) {
  const isLarge = nodes.length > maxCaptionedNodes;
  const radius = isLarge ? 12 : 19;
  const locate = (id: string): Point => {
    const turn = nodes.findIndex((node) => node.id === id) / nodes.length - (nodes.length === 2 ? 0.25 : 0);
    const [width, height, centreY] = isLarge ? [132, 106, 125] : [102, 72, 134];
    return {
      x: 150 + width * Math.sin(2 * Math.PI * turn),
      y: centreY - height * Math.cos(2 * Math.PI * turn),
    };
  };
  const isCut = (a: string, b: string) => side.includes(a) !== side.includes(b);
  const links = isLarge ? [] : nodes.flatMap((a, i) => nodes.slice(0, i).map((b) => [a.id, b.id] as const));
  const text = editorText.value;
  return (
    <div class="run-picture">
      <svg
        width="300"
        height="250"
        viewBox="0 0 300 250"
        role="img"
        aria-label={nodes.map((node) => `${node.id} ${describeNode(node)}`).join(', ')}
      >
        {links.map(([a, b]) => (
          <path
            key={a + b}
            class={`run-link ${isCut(a, b) ? 'severed' : ''}`}
            d={`M${locate(a).x} ${locate(a).y}L${locate(b).x} ${locate(b).y}`}
          />
        ))}
        {listArrows(event).map(({ from, to, kind }) => (
          <MessageArrow
            key={from + to}
            from={locate(from)}
            to={locate(to)}
            gap={radius + 7}
            kind={kind === 'outgoing' && isCut(from, to) ? 'disturbed' : kind}
          />
        ))}
        {nodes.map((node) => (
          <NodeDisc key={node.id} at={locate(node.id)} {...{ node, radius, isLarge, event }} />
        ))}
      </svg>
      <p class="error">{side.length > 0 && text.partitioned(side.join(', '))}</p>
    </div>
  );
}

/** Returns a node's role and epoch, or its status if it is not running. */
export function describeNode({ status, state }: ReplayedNode): string {
  if (status !== 'running') return editorText.value.nodeStatus[status];
  return [state?.display.role, state?.display.epoch].filter((part) => part !== undefined).join(' · ');
}

function listArrows(event: RunEvent): Arrow[] {
  if ('from' in event) return [{ ...event, kind: event.kind === 'scripted' ? 'outgoing' : 'disturbed' }];
  if (event.kind !== 'step') return [];
  const receivers = new Set(event.actions.flatMap((action) => (action.kind === 'send' ? [action.to] : [])));
  const arrows = [...receivers].map((to): Arrow => ({ from: event.node, to, kind: 'outgoing' }));
  if (event.input.kind === 'message')
    arrows.push({ from: event.input.from, to: event.node, kind: 'incoming' });
  return arrows.filter(({ from, to }) => from !== to);
}

function MessageArrow({
  from,
  to,
  gap,
  kind,
}: {
  readonly from: Point;
  readonly to: Point;
  readonly gap: number;
  readonly kind: Arrow['kind'];
}) {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  // The arrow runs beside the link, so that it does not cover a reply.
  return (
    <path
      class={`run-arrow ${kind}`}
      transform={`translate(${from.x} ${from.y}) rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`}
      d={`M0 5H${Math.hypot(dx, dy) - gap}m-7 -4l7 4l-7 4`}
    />
  );
}

function NodeDisc({
  node,
  at,
  radius,
  isLarge,
  event,
}: {
  readonly node: ReplayedNode;
  readonly at: Point;
  readonly radius: number;
  readonly isLarge: boolean;
  readonly event: RunEvent;
}) {
  const { role, epoch = 1 } = node.state?.display ?? {};
  const timer = node.timers.get('election');
  const caption = describeNode(node);
  const isLeader = role === 'leader';
  const isActive = 'node' in event && event.node === node.id;
  return (
    <g
      class={`run-node ${node.status} ${isActive ? 'acting' : ''}`}
      transform={`translate(${at.x} ${at.y})`}
      style={{ '--epoch': getEpochColourCssVar(epoch) }}
    >
      <circle class="run-disc" r={radius} />
      {timer !== undefined && (
        <circle
          class="run-timer"
          r={radius + 4}
          pathLength={1}
          transform="rotate(-90)"
          stroke-dasharray={`${Math.max(0, timer.dueMs - event.timeMs) / timer.delayMs} 1`}
        />
      )}
      {isLeader && <path d={crownPath} transform={`translate(-9 ${-radius - 20}) scale(0.75)`} />}
      <text class="run-node-id">{isLarge ? node.id.slice(1) : node.id}</text>
      {!isLarge && (
        <text class="run-caption" y={at.y > 130 ? 34 : isLeader ? -50 : -34}>
          {truncateText(caption, maxCaptionLength)}
        </text>
      )}
    </g>
  );
}
