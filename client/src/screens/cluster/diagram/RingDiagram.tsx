import type { NodeId } from '@quorate/shared/core';
import type { ComponentChildren } from 'preact';
import type { NetworkPartition } from '../../../model/faults/network-partitions.js';
import { type Box, pointTowards } from '../../../model/layout/geometry.js';
import { isNodeShownAsRunning } from '../../../model/layout/node-appearance.js';
import {
  chooseLegibleNames,
  type NodePlacement,
  type RingLayout,
} from '../../../model/layout/node-labels.js';
import { fanOutAngles, maxAlwaysLabelledNodes } from '../../../model/layout/ring-layout.js';
import { useSelection, useStores } from '../../../stores/index.js';
import { measureTextWidth } from '../../../ui/fit-text.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import type { ClusterMember } from '../../members.js';
import { describeMemberState } from '../../members.js';
import { type DiagramLink, Links } from './Links.js';
import { NodeCircleSymbols } from './NodeCircleSymbols.js';
import { NodeLabel } from './NodeLabel.js';
import { PartitionBoxes } from './PartitionBoxes.js';
import { diagramText } from './text.js';
import '../../../ui/styles/diagram.css';
import './ring.css';

type Props = {
  readonly members: readonly ClusterMember[];
  readonly ring: RingLayout;
  readonly links?: readonly DiagramLink[];
  /** The network partitions and their boxes. Empty if the nodes form a single ring. */
  readonly partitions?: readonly NetworkPartition[];
  readonly boxes?: readonly Box[];
  /** Called when a node is clicked, instead of opening its inspector. */
  readonly onNodeClick?: ((node: NodeId) => void) | undefined;
  /** The canvas for the messages, which is layered above the links and below the nodes. */
  readonly children?: ComponentChildren;
};

/** Draws the ring of nodes with their links, discs and labels. */
export function RingDiagram(props: Props) {
  const { members, ring, links = [], partitions = [], boxes = [] } = props;
  const labelled = chooseLabelledNodes(props);
  return (
    <>
      <svg class="link-layer" width={ring.width} height={ring.height} aria-label={diagramText.value.links}>
        <PartitionBoxes partitions={partitions} boxes={boxes} fontPx={ring.fontPx} />
        <Links links={links} ring={ring} />
      </svg>
      {props.children}
      <svg class="ring" width={ring.width} height={ring.height} aria-label={diagramText.value.title}>
        {members.map((member, i) => {
          const at = ring.places[i];
          return at === undefined ? null : (
            <Disc key={member.id} member={member} at={at} hasLabel={labelled.includes(i)} {...props} />
          );
        })}
        <PassiveView {...props} />
      </svg>
    </>
  );
}

/**
 * Draws a dot on each node in the selected node's passive view (the backup peers that it has no link
 * to). The dot faces the selected node.
 */
function PassiveView({ members, ring }: Props) {
  const selection = useSelection();
  const chosen = selection.inspectedNode.value;
  const passive = usePassiveView(members);
  const from = ring.places[members.findIndex(({ id }) => id === chosen)];
  if (passive === null || from === undefined) return null;
  const radius = Math.max(3, ring.disc * 0.16);
  return (
    <g class="passive-view">
      {members.map(({ id }, i) => {
        const at = ring.places[i];
        if (at === undefined || !passive.nodes.has(id)) return null;
        const mark = pointTowards(at, from, ring.disc + radius + 3);
        return <circle key={id} cx={mark.x} cy={mark.y} r={radius} />;
      })}
    </g>
  );
}

/** Returns the indexes of the nodes that have space for a label. The selected node gets one regardless. */
function chooseLabelledNodes({ members, ring }: Props): readonly number[] {
  if (members.length <= maxAlwaysLabelledNodes) return [...members.keys()];
  return chooseLegibleNames(
    ring,
    members.map(({ name }) => measureTextWidth(name, ring.fontPx, 600)),
  );
}

type DiscProps = Props & {
  readonly member: ClusterMember;
  readonly at: NodePlacement;
  readonly hasLabel: boolean;
};

function Disc(props: DiscProps) {
  const { room, selection } = useStores();
  const { member, at, ring, onNodeClick } = props;
  const { disc } = ring;
  const activate = (): void => (onNodeClick ? onNodeClick(member.id) : selection.toggleInspector(member.id));
  const flashed = room?.flashed.value ?? null;
  const isChosen = selection.inspectedNode.value === member.id;
  const [does = '', ...more] = describeMemberState(member).split(' · ');
  // Only the leader's label explains the epoch number that every disc shows.
  const epoch =
    member.look === 'leader' ? [member.protocol.text.value.wording.epochLabel(member.number)] : [];
  const state = [does, ...epoch, ...more];
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG cannot contain a button element
    <g
      class={`disc ${member.look} ${member.membershipRole} ${member.isPending ? 'pending' : ''} ${member.byzantineStrategies === null ? '' : 'byzantine'}`}
      transform={`translate(${at.x} ${at.y})`}
      role="button"
      tabindex={0}
      aria-pressed={onNodeClick ? undefined : isChosen}
      aria-label={`${member.name}, ${state.join(' · ')}, ${member.number}`}
      data-node={member.id}
      onClick={activate}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        activate();
      }}
    >
      {flashed?.node === member.id && <circle key={flashed.serial} class="flash" r={disc * 1.3} />}
      {isChosen && (
        <circle class="chosen" r={disc * (member.byzantineStrategies === null ? 1.34 : 1.46) + 1} />
      )}
      <circle class="fill" r={disc} style={{ '--epoch': getEpochColourCssVar(member.tint) }} />
      <NodeCircleSymbols member={member} disc={disc} />
      {isNodeShownAsRunning(member.look) && <Votes {...props} />}
      {(props.hasLabel || isChosen) && <NodeLabel ring={ring} at={at} name={member.name} state={state} />}
    </g>
  );
}

/**
 * Draws a candidate's votes as marks on its rim, each facing the voter. Voters in other partitions are omitted.
 */
function Votes({ member, members, ring, at, partitions = [] }: DiscProps) {
  const partition = partitions.find(({ nodes }) => nodes.includes(member.id));
  const votes = member.node?.observation?.votes;
  if (votes === undefined) return null;
  const voters = members.flatMap(({ id, canVote = true }, i) => {
    const place = ring.places[i];
    const isShown = place !== undefined && id !== member.id && partition?.nodes.includes(id) !== false;
    return isShown && canVote ? { id, angle: Math.atan2(place.y - at.y, place.x - at.x) } : [];
  });
  const radius = Math.max(4, ring.disc * 0.2);
  const distance = ring.disc * 1.15;
  return fanOutAngles(voters, (2.4 * radius) / distance).map(({ id, angle }) => (
    <g key={id} transform={`translate(${distance * Math.cos(angle)} ${distance * Math.sin(angle)})`}>
      <VoteMark vote={votes[id] ?? 'open'} radius={radius} />
    </g>
  ));
}

export function VoteMark({ vote, radius }: { readonly vote: string; readonly radius: number }) {
  const arm = radius * 0.5;
  return (
    <g class={`vote ${vote}`}>
      <circle r={radius} />
      {vote === 'yes' && <path d={`M${-arm} 0L${-arm * 0.2} ${arm}L${arm} ${-arm}`} />}
      {vote === 'no' && <path d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`} />}
    </g>
  );
}

/**
 * Returns the selected node's name and passive view (its backup peers in an overlay). Returns null if no node is
 * selected or it has no such peers.
 */
export function usePassiveView(
  members: readonly ClusterMember[],
): { readonly name: string; readonly nodes: ReadonlySet<NodeId> } | null {
  const selection = useSelection();
  const chosen = members.find(({ id }) => id === selection.inspectedNode.value);
  if (chosen === undefined) return null;
  const nodes = chosen.protocol.overlay?.getPassiveView(chosen);
  return nodes === undefined || nodes.size === 0 ? null : { name: chosen.name, nodes };
}
