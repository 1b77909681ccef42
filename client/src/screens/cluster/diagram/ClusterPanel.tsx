import { getOwn } from '@quorate/shared/core';
import { useEffect, useMemo, useReducer, useRef } from 'preact/hooks';
import type { NetworkPartition } from '../../../model/faults/network-partitions.js';
import type { Point } from '../../../model/layout/geometry.js';
import type { LayoutArea, NodePlacement } from '../../../model/layout/node-labels.js';
import { layOutPartitions, type PartitionLayout } from '../../../model/layout/partition-layout.js';
import { layOutRing } from '../../../model/layout/ring-layout.js';
import { useCluster, useStores } from '../../../stores/index.js';
import { rootFontPx } from '../../../ui/font.js';
import { useSize } from '../../../ui/hooks/useSize.js';
import { reducedMotion } from '../../../ui/motion.js';
import { formatNumber } from '../../../ui/text/sentence.js';
import { getCurrentPalette } from '../../../ui/theme.js';
import { Canvas } from '../../draw/Canvas.js';
import type { DrawnMessage } from '../../draw/message-markers.js';
import { isTrafficDense, paintRingAnimations } from '../../draw/message-markers.js';
import { Slot } from '../../feature.js';
import { type ClusterMember, describeMemberState } from '../../members.js';
import { getRunProtocol, getRunProtocolText } from '../../run-protocol.js';
import { ProtocolPanel } from '../../use-displayed-run.js';
import { MessagePicker } from '../inspector/MessagePicker.js';
import { getMessageName } from '../inspector/node-actions.js';
import { messageText } from '../inspector/text.js';
import { PlaybackIndicator } from '../playback/PlaybackIndicator.js';
import { ClientBox, clientRowEm, useLatestClient } from './ClientBox.js';
import { Legend } from './Legend.js';
import { listDiagramLinks } from './Links.js';
import { measureLabelWidth } from './NodeLabel.js';
import { RingDiagram } from './RingDiagram.js';
import { diagramText } from './text.js';
import { useDrawnMembers } from './use-drawn-members.js';
import { useFrozenWhilePointerMoves, usePartitions } from './use-partitions.js';
import '../../../ui/styles/diagram.css';
import './cluster.css';

/** With this many nodes or more, the diagram needs extra height on a phone. */
const crowdedNodeCount = 7;

type Props = {
  /** Whether to show a status line, which describes the message traffic or says that the run is paused. */
  readonly hasStatus?: boolean;
  /** Whether the screen has an inspector, which a click on a message opens. */
  readonly hasInspector?: boolean;
  /** Whether the user's own node is labelled "this tab". */
  readonly labelsOwnNode?: boolean;
  /** Called when a node is clicked, instead of opening its inspector. */
  readonly onNodeClick?: (node: string) => void;
};

/** The panel that draws the ring of nodes, the messages between them and the legend. */
export function ClusterPanel({
  hasStatus = true,
  hasInspector = false,
  labelsOwnNode = true,
  onNodeClick,
}: Props) {
  const stores = useStores();
  const { cluster, viewStore, navigation, selection } = stores;
  const text = diagramText.value;
  const { ref, size } = useSize<HTMLDivElement>();
  const members = useDrawnMembers().map((member) => ({ ...member, isSelf: labelsOwnNode && member.isSelf }));
  const { Notice } = getRunProtocol(cluster);
  const { steady: partitions, moved } = useFrozenWhilePointerMoves(usePartitions(members));
  const latestClient = useLatestClient();
  // The boxes of a partition already count their clients.
  const client = partitions.length === 0 ? latestClient : undefined;
  const height = Math.max(0, size.height - (client === undefined ? 0 : clientRowEm * rootFontPx()));
  const { ring, boxes } = useClusterLayout(members, partitions, { ...size, height, fontPx: rootFontPx() });
  const links = listDiagramLinks(
    members,
    viewStore.faults.value,
    partitions,
    viewStore.panels.value.completed,
  );
  const places = new Map<string, Point>(
    members.flatMap((member, i) => {
      const place = ring.places[i];
      return place === undefined ? [] : [[member.id, place] as const];
    }),
  );
  if (client !== undefined) places.set(client, { x: size.width / 2, y: (height + size.height) / 2 });
  const isFrozen = cluster.status.value.paused || viewStore.past.shown.value !== null;
  const drawn = useRef<readonly DrawnMessage[]>([]);
  // On a phone, the inspector covers the lower half of the screen, so move the diagram above it.
  const isInspecting = selection.inspected.value !== null;
  useEffect(() => {
    if (isInspecting) ref.current?.scrollIntoView({ block: 'nearest' });
  }, [isInspecting]);
  return (
    <section class="panel cluster" aria-label={text.title}>
      <h2 class="visually-hidden">{text.title}</h2>
      {Notice !== undefined && <ProtocolPanel of={Notice} />}
      <Slot name="aboveDiagram" />
      <div
        class={members.length >= crowdedNodeCount ? 'diagram crowded' : 'diagram'}
        ref={ref}
        onPointerMove={(event) => {
          if (event.target instanceof Element && event.target.closest('.disc') !== null) moved();
        }}
      >
        {members.length === 0 && <p class="empty">{text.waitingFirst}</p>}
        {size.width > 0 && members.length > 0 && (
          <RingDiagram {...{ members, ring, links, partitions, boxes, onNodeClick }}>
            <Canvas
              class="over"
              size={size}
              paint={(context, frame) => {
                drawn.current = paintRingAnimations(context, frame, {
                  ring,
                  boxes,
                  places,
                  colours: getCurrentPalette(),
                  style: getRunProtocol(cluster).diagram,
                  nameOf: (flight) => getMessageName(stores, flight),
                  isReducedMotion: reducedMotion.value,
                  // The reason would be too small for the projector, and the boxes of a partition already give it.
                  lostText: (reason) => (navigation.isProjector || boxes.length > 0 ? '' : text.lost[reason]),
                });
              }}
            />
          </RingDiagram>
        )}
        {client !== undefined && <ClientBox client={client} />}
        {hasInspector && <MessagePicker diagram={ref} drawn={drawn} isFrozen={isFrozen} />}
      </div>
      <footer>
        <Legend />
        {hasStatus && <StatusLine {...{ isFrozen, hasInspector }} />}
      </footer>
      <ClusterTable members={members} />
    </section>
  );
}

/**
 * Shows a one-line note about the diagram's messages. While the run is paused, the pause indicator takes the
 * note's place, so that the layout does not shift.
 */
function StatusLine({
  isFrozen,
  hasInspector,
}: {
  readonly isFrozen: boolean;
  readonly hasInspector: boolean;
}) {
  const { cluster, viewStore } = useStores();
  const text = diagramText.value;
  const view = viewStore.panels.value;
  if (isFrozen) return <PlaybackIndicator hint={hasInspector && ` · ${messageText.value.hint}`} />;
  return (
    <p>
      {isTrafficDense(view)
        ? `${text.perSecond(view.traffic.perSecond)}, ${text.summarised}`
        : getRunProtocolText(cluster).diagramNote}
    </p>
  );
}

/** Lays out a single ring or, if the network is partitioned, one ring per partition. */
function useClusterLayout(
  members: readonly ClusterMember[],
  partitions: readonly NetworkPartition[],
  { width, height, fontPx }: LayoutArea,
): PartitionLayout {
  const indexed = partitions.map(({ nodes, clients }) => ({
    nodes: nodes.map((id) => members.findIndex((member) => member.id === id)),
    hasClients: clients.length > 0,
  }));
  const textWidths = members.map((member) => measureLabelWidth(member, fontPx));
  const key = JSON.stringify(indexed);
  const { ring, boxes } = useMemo(
    () =>
      indexed.length > 0
        ? layOutPartitions(
            indexed.map((each) => ({ ...each, textWidths: each.nodes.map((i) => textWidths[i] ?? 0) })),
            { width, height, fontPx },
          )
        : { ring: layOutRing(members.length, width, height, fontPx, textWidths), boxes: [] },
    [key, textWidths.join(), width, height, fontPx],
  );
  return { ring: { ...ring, places: useAnimatedPositions(ring.places, key) }, boxes };
}

/** A visually hidden table of the cluster's nodes, for screen readers. */
function ClusterTable(props: { readonly members: readonly ClusterMember[] }) {
  const cluster = useCluster();
  const { tableColumnsOf } = getRunProtocol(cluster);
  const { columns, roles } = getRunProtocolText(cluster);
  return (
    <div class="visually-hidden">
      <table>
        <caption>{diagramText.value.asTable}</caption>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {props.members.map((member) => {
            const observation = member.node?.observation ?? null;
            const numbers = observation === null ? [] : tableColumnsOf(observation);
            const role = observation?.role ?? '';
            return (
              <tr key={member.id}>
                <th scope="row">{member.name}</th>
                <td>{getOwn(roles, role) ?? role}</td>
                {columns.slice(2, -1).map((column, i) => (
                  <td key={column}>{formatNumber(numbers[i] ?? 0)}</td>
                ))}
                <td>{describeMemberState(member)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

/** The duration of the animation in ms, long enough to follow each node. */
const animationMs = 700;

/**
 * Animates the nodes from their previous positions to `places` whenever `key` changes. With reduced motion
 * they move at once.
 */
function useAnimatedPositions(places: readonly NodePlacement[], key: string): readonly NodePlacement[] {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const glide = useRef({ key, from: places, begunMs: -animationMs });
  const drawn = useRef(places);
  const nowMs = performance.now();
  if (glide.current.key !== key) glide.current = { key, from: drawn.current, begunMs: nowMs };
  const { from, begunMs } = glide.current;
  const share = reducedMotion.value ? 1 : Math.min(1, (nowMs - begunMs) / animationMs);
  const isFinished = share === 1 || from.length !== places.length;
  useEffect(() => {
    if (isFinished) return undefined;
    const frame = requestAnimationFrame(() => redraw(undefined));
    return () => cancelAnimationFrame(frame);
  });
  drawn.current = isFinished ? places : places.map((place, i) => between(from[i] ?? place, place, share));
  return drawn.current;
}

function between(from: NodePlacement, to: NodePlacement, share: number): NodePlacement {
  // Smoothstep easing.
  const eased = share * share * (3 - 2 * share);
  return { ...to, x: from.x + (to.x - from.x) * eased, y: from.y + (to.y - from.y) * eased };
}
