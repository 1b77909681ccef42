import { affectsLink, type FaultWithId } from '@quorate/shared/faults';
import { useMemo } from 'preact/hooks';
import { computeLineEnds } from '../../../model/layout/geometry.js';
import type { NodePlacement, RingLayout } from '../../../model/layout/node-labels.js';
import { layOutRing } from '../../../model/layout/ring-layout.js';
import { rootFontPx } from '../../../ui/font.js';
import { useSize } from '../../../ui/hooks/useSize.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import { type ClusterMember, describeMemberState } from '../../members.js';
import { NodeCircleSymbols } from './NodeCircleSymbols.js';
import { NodeLabel } from './NodeLabel.js';
import '../../../ui/styles/diagram.css';
import './ring.css';

/**
 * Height in px below which the diagram is scaled down. Node names shrink less than the rest, to stay legible.
 */
const fullSizeHeightPx = 300;
const minScale = 0.72;

type Props = { readonly members: readonly ClusterMember[]; readonly faults: readonly FaultWithId[] };

/** A small static diagram of a group that shows its running nodes, its leader and its cut links. */
export function GroupRing(props: Props) {
  const { members } = props;
  const { ref, size } = useSize<HTMLDivElement>();
  const fontPx = rootFontPx() * Math.min(1, Math.max(minScale, size.height / fullSizeHeightPx));
  const ring = useMemo(
    () => layOutRing(members.length, size.width, size.height, fontPx),
    [members.length, size, fontPx],
  );
  const description = members.map((member) => `${member.name}: ${describeMemberState(member)}`).join(', ');
  return (
    <div class="group-ring" ref={ref}>
      {size.width > 0 && (
        <svg class="ring" width={ring.width} height={ring.height} role="img" aria-label={description}>
          <Links {...props} ring={ring} />
          {members.map((member, i) => {
            const at = ring.places[i];
            return at === undefined ? null : <Disc key={member.id} member={member} ring={ring} at={at} />;
          })}
        </svg>
      )}
    </div>
  );
}

function Links({ members, faults, ring }: Props & { readonly ring: RingLayout }) {
  const isCut = (a: string, b: string): boolean =>
    faults.some(
      ({ fault }) => fault.kind === 'cut' && (affectsLink(fault, a, b) || affectsLink(fault, b, a)),
    );
  return (
    <g class="links">
      {members.flatMap((a, i) =>
        members.slice(i + 1).map((b, j) => {
          const [from, to] = [ring.places[i], ring.places[i + 1 + j]];
          if (from === undefined || to === undefined) return null;
          return (
            <line
              key={`${a.id}:${b.id}`}
              class={isCut(a.id, b.id) ? 'link cut' : 'link'}
              {...computeLineEnds(from, to, ring.disc * 1.35)}
            />
          );
        }),
      )}
    </g>
  );
}

type DiscProps = { readonly member: ClusterMember; readonly ring: RingLayout; readonly at: NodePlacement };

function Disc({ member, ring, at }: DiscProps) {
  const { disc } = ring;
  return (
    <g
      class={`disc ${member.look} voter ${member.byzantineStrategies === null ? '' : 'byzantine'}`}
      transform={`translate(${at.x} ${at.y})`}
    >
      <circle class="fill" r={disc} style={{ '--epoch': getEpochColourCssVar(member.tint) }} />
      <NodeCircleSymbols member={member} disc={disc} />
      <NodeLabel ring={ring} at={at} name={member.name} />
    </g>
  );
}
