import { affectsLink, type FaultWithId } from '@quorate/shared/faults';
import { useMemo } from 'preact/hooks';
import {
  computeLabelOffset,
  computeLineEnds,
  labelAnchors,
  layOutRing,
  type NodePlacement,
  type RingLayout,
} from '../../../model/layout/geometry.js';
import { fitTextParts } from '../../../ui/fit-text.js';
import { rootFontPx } from '../../../ui/font.js';
import { useSize } from '../../../ui/hooks/useSize.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import { type ClusterMember, describeMemberState } from '../../members.js';
import { NodeCircleSymbols } from './NodeCircleSymbols.js';
import './ring.css';

const nameEm = 0.95;
/**
 * Height in px below which the diagram is scaled down. Node names shrink less than the rest, to stay legible.
 */
const fullSizeHeightPx = 300;
const minScale = 0.72;
const minNameScale = 0.93;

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
  const { disc, fontPx } = ring;
  const isBeside = at.label === 'left' || at.label === 'right';
  const namePx = Math.max(fontPx, rootFontPx() * minNameScale) * nameEm;
  const offset = computeLabelOffset(disc) - (isBeside ? 0 : disc * 0.2);
  const x = isBeside ? offset * (at.label === 'left' ? -1 : 1) : 0;
  const y = isBeside ? 0 : at.label === 'above' ? -offset : offset;
  const drop = isBeside ? '0.35em' : at.label === 'above' ? '0' : '0.8em';
  return (
    <g
      class={`disc ${member.look} voter ${member.byzantineStrategies === null ? '' : 'byzantine'}`}
      transform={`translate(${at.x} ${at.y})`}
    >
      <circle class="fill" r={disc} style={{ '--epoch': getEpochColourCssVar(member.tint) }} />
      <NodeCircleSymbols member={member} disc={disc} />
      <g class="label" text-anchor={labelAnchors[at.label]}>
        <text class="name" x={x} y={y} dy={drop} style={{ fontSize: `${namePx}px` }}>
          {fitTextParts([member.name], at.labelWidth, namePx, 600)}
        </text>
      </g>
    </g>
  );
}
