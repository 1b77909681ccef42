import { affectsLink } from '@quorate/shared/faults';
import { getLinkPathBetween } from '../../../api/link-path.js';
import type { ActiveFault, LinkPath } from '../../../api/types.js';
import type { NetworkPartition } from '../../../model/faults/network-partitions.js';
import { linkKey, type OverlayLink } from '../../../model/layout/diagram-style.js';
import { computeLineEnds, pointAlongLink } from '../../../model/layout/geometry.js';
import { outerRadiusRatio, type RingLayout } from '../../../model/layout/node-labels.js';
import type { TrackedMessage } from '../../../model/view-state/state.js';
import type { ClusterMember } from '../../members.js';
import { diagramText } from './text.js';
import '../../../ui/styles/diagram.css';
import './ring.css';

/**
 * The SVG path of the symbol for each kind of link fault. Each is drawn for a horizontal link, and is about
 * 20 units high.
 */
const faultMarkPaths = {
  cut: 'M-1 -10L-7 10M7 -10L1 10',
  oneWay: 'M-22 0H-4m-7 -7l7 7l-7 7M4 -10V10',
  delay: 'M-14 0q7 -15 14 0t14 0',
  drop: 'M3 -10L-3 10',
  duplicate: 'M-10 -8l8 8l-8 8M2 -8l8 8l-8 8',
};
export type FaultMarkKind = keyof typeof faultMarkPaths;

/** A link between two nodes, which are given by their index in the ring. */
export type DiagramLink = {
  /**
   * The index of the node at one end. If the link is cut in only one direction, this is the blocked sender.
   */
  readonly from: number;
  readonly to: number;
  readonly faults: readonly FaultMarkKind[];
  /** The link's role in an overlay network, or undefined if it has none. */
  readonly overlay: OverlayLink | undefined;
  readonly path: LinkPath;
};

/** Above this number of nodes, a line for every pair would fill the ring and hide the messages. */
const maxFullMeshNodes = 20;

/**
 * Returns the links to draw. Links between partitions are omitted. A link without faults is also omitted if
 * the overlay network does not use it, or if the cluster is a large full mesh.
 */
export function listDiagramLinks(
  members: readonly ClusterMember[],
  faults: readonly Pick<ActiveFault, 'fault'>[],
  partitions: readonly NetworkPartition[],
  completed: readonly TrackedMessage[],
): readonly DiagramLink[] {
  const overlayLinks = members[0]?.protocol.overlay?.getLinks(members, completed);
  const drawsAllLinks = overlayLinks === undefined && members.length <= maxFullMeshNodes;
  const partitionOf = (id: string): number => partitions.findIndex(({ nodes }) => nodes.includes(id));
  const has = (kind: string, from: ClusterMember, to: ClusterMember): boolean =>
    faults.some(({ fault }) => fault.kind === kind && affectsLink(fault, from.id, to.id));
  const listFaults = (a: ClusterMember, b: ClusterMember): readonly FaultMarkKind[] => {
    if (has('cut', a, b) !== has('cut', b, a)) return ['oneWay'];
    if (has('cut', a, b)) return ['cut'];
    return (['delay', 'drop', 'duplicate'] as const).filter((kind) => has(kind, a, b) || has(kind, b, a));
  };
  return members.flatMap((a, i) =>
    members.flatMap((b, j) => {
      if (j <= i || partitionOf(a.id) !== partitionOf(b.id)) return [];
      const overlay = overlayLinks?.get(linkKey(a.id, b.id));
      const link = { faults: listFaults(a, b), overlay, path: getLinkPathBetween(a.tab, b.tab) };
      if (!drawsAllLinks && overlay === undefined && link.faults.length === 0) return [];
      return has('cut', b, a) ? { ...link, from: j, to: i } : { ...link, from: i, to: j };
    }),
  );
}

/** Above this number of links, they are drawn lighter, so that the messages on them stand out. */
const maxBoldLinks = 21;

export function Links({
  links,
  ring,
}: {
  readonly links: readonly DiagramLink[];
  readonly ring: RingLayout;
}) {
  return (
    <g class={links.length > maxBoldLinks ? 'links many' : 'links'}>
      {links.map((link) => (
        <Link key={`${link.from} ${link.to}`} link={link} ring={ring} />
      ))}
    </g>
  );
}

function Link({ link, ring }: { readonly link: DiagramLink; readonly ring: RingLayout }) {
  const [from, to] = [ring.places[link.from], ring.places[link.to]];
  if (from === undefined || to === undefined) return null;
  const { faults, overlay = '', path } = link;
  const isCut = faults.includes('cut') || faults.includes('oneWay');
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return (
    <>
      <line
        class={`link ${isCut ? 'cut' : `${overlay} ${path}`}`}
        {...computeLineEnds(from, to, ring.disc * outerRadiusRatio)}
      />
      {faults.map((kind, i) => {
        const { x, y } = pointAlongLink(from, to, ring.disc, (i + 1) / (faults.length + 1));
        const transform = `translate(${x} ${y}) rotate(${degrees}) scale(${ring.fontPx / 22})`;
        return (
          <path key={kind} class="fault-mark" transform={transform} d={faultMarkPaths[kind]}>
            <title>{diagramText.value.faults[kind]}</title>
          </path>
        );
      })}
    </>
  );
}

/** The legend's sample of a fault mark. */
export function FaultIcon({ kind }: { readonly kind: FaultMarkKind }) {
  return (
    <svg class="mark fault-icon" viewBox="-24 -14 44 28" aria-hidden="true">
      <path d={faultMarkPaths[kind]} />
    </svg>
  );
}
