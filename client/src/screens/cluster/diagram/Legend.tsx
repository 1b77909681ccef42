import { getOwn, type MessageDisplayInfo } from '@quorate/shared/core';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { getMarkerName } from '../../../model/layout/diagram-style.js';
import { findNextTimer, isNodeShownAsRunning } from '../../../model/layout/node-appearance.js';
import type { TrackedMessage } from '../../../model/view-state/state.js';
import { useCluster, useStores } from '../../../stores/index.js';
import { ByzantineIcon } from '../../../ui/byzantine-marks.js';
import { linkText } from '../../lobby/text.js';
import type { ClusterMember } from '../../members.js';
import { getRunProtocol } from '../../run-protocol.js';
import { type DiagramLink, FaultIcon, listDiagramLinks } from './Links.js';
import { MessageMarker } from './MessageMarker.js';
import { usePassiveView, VoteMark } from './RingDiagram.js';
import { diagramText } from './text.js';
import { useDrawnMembers } from './use-drawn-members.js';
import { usePartitions } from './use-partitions.js';
import '../../../ui/styles/diagram.css';
import './ring.css';

type Props = { readonly members: readonly ClusterMember[]; readonly links: readonly DiagramLink[] };

/** The legend of the cluster diagram. It lists only the marks that the diagram has used. */
export function Legend() {
  const { viewStore } = useStores();
  const members = useDrawnMembers();
  const { completed } = viewStore.panels.value;
  const links = listDiagramLinks(members, viewStore.faults.value, usePartitions(members), completed);
  const props = { members, links };
  return (
    <ul class="legend">
      <MessageItems {...props} />
      <LinkItems {...props} />
      <NodeItems {...props} />
    </ul>
  );
}

function Item({ label, children }: { readonly label: string; readonly children: ComponentChildren }) {
  return (
    <li>
      {children}
      {label}
    </li>
  );
}

/**
 * Returns a sample message for each marker that has been drawn in this run, including `lost` and `duplicated`.
 * Markers stay listed, so that the legend does not keep changing its height.
 */
function useUsedMarkers(members: readonly ClusterMember[]): ReadonlyMap<string, MessageDisplayInfo> {
  const { cluster, viewStore } = useStores();
  const { diagram } = getRunProtocol(cluster);
  const { run, completed, flights } = viewStore.panels.value;
  const used = useMemo(() => new Map<string, MessageDisplayInfo>(), [run, diagram]);
  const drawn = new Set(members.map(({ id }) => id));
  const scanned = useMemo<{ last?: TrackedMessage | undefined }>(() => ({}), [used, [...drawn].join()]);
  const added = completed.slice(scanned.last === undefined ? 0 : completed.lastIndexOf(scanned.last) + 1);
  scanned.last = completed.at(-1);
  for (const { from, to, info, end, reason, appliedFaults } of [...added, ...flights.values()]) {
    if (from === to || !drawn.has(from) || !drawn.has(to)) continue;
    used.set(getMarkerName(diagram, info), info);
    // The diagram draws no cross for a node that has yet to start.
    if (end === 'lost' && reason !== 'stale-run') used.set('lost', info);
    if (appliedFaults.includes('duplicate')) used.set('duplicated', info);
  }
  return used;
}

function MessageItems({ members }: Props) {
  const { diagram, text } = getRunProtocol(useCluster());
  const { legend, markers } = diagramText.value;
  const used = useUsedMarkers(members);
  const named = new Map<string, { readonly label: string; readonly info: MessageDisplayInfo }>();
  for (const { label, ...sample } of diagram.legend) {
    const info = { epoch: 0, entries: 0, summary: {}, ...sample };
    named.set(getMarkerName(diagram, sample), { label: getOwn(text.value.legend, label) ?? label, info });
  }
  for (const [name, label] of Object.entries(markers)) {
    const info = used.get(name);
    if (info !== undefined && !named.has(name)) named.set(name, { label, info });
  }
  return (
    <>
      {[...named]
        .filter(([name]) => used.has(name))
        .map(([name, { label, info }]) => (
          <Item key={name} label={label}>
            <MessageMarker info={info} isExample />
          </Item>
        ))}
      {used.has('duplicated') && (
        <Item label={legend.duplicated}>
          <span class="duplicate-icon">×2</span>
        </Item>
      )}
      {used.has('lost') && (
        <Item label={legend.lost}>
          <svg class="mark fault-icon" viewBox="-22 -14 44 28" aria-hidden="true">
            <path d="M-7 -7L7 7M7 -7L-7 7" />
          </svg>
        </Item>
      )}
    </>
  );
}

function LinkItems({ links }: Props) {
  const { legend, faults } = diagramText.value;
  const { relayed, turn } = linkText.value;
  const styles = Object.entries({
    eager: legend.eager,
    lazy: legend.lazy,
    'first-copy': legend.firstCopy,
    relayed,
    turn,
  });
  return (
    <>
      {styles
        .filter(([style]) => links.some(({ overlay, path }) => overlay === style || path === style))
        .map(([style, label]) => (
          <Item key={style} label={label}>
            <svg class="mark" aria-hidden="true">
              <line class={`link ${style}`} x1="0" y1="50%" x2="100%" y2="50%" />
            </svg>
          </Item>
        ))}
      {[...new Set(links.flatMap((link) => link.faults))].map((kind) => (
        <Item key={kind} label={faults[kind]}>
          <FaultIcon kind={kind} />
        </Item>
      ))}
    </>
  );
}

function NodeItems({ members }: Props) {
  const { legend } = diagramText.value;
  const { arcTimer } = getRunProtocol(useCluster()).diagram;
  const passive = usePassiveView(members);
  const running = members.filter(({ look }) => isNodeShownAsRunning(look));
  const votes = running.flatMap(({ id, node }) =>
    Object.entries(node?.observation?.votes ?? {}).filter(([voter]) => voter !== id),
  );
  const vote = votes.some(([, each]) => each === 'yes') ? 'yes' : 'open';
  return (
    <>
      {running.some(({ node }) => findNextTimer(node, arcTimer) !== null) && (
        <Item label={legend.timer}>
          <svg class="mark timer-icon" viewBox="-12 -8 24 16" aria-hidden="true">
            <path d="M0 -6A6 6 0 1 1 -6 0" />
          </svg>
        </Item>
      )}
      {running.some(({ node }) => node?.observation?.votes !== undefined) && (
        <Item label={legend.votes[vote]}>
          <svg class="mark" viewBox="-12 -8 24 16" aria-hidden="true">
            <VoteMark vote={vote} radius={5} />
          </svg>
        </Item>
      )}
      {passive !== null && (
        <Item label={legend.passive(passive.name)}>
          <svg class="mark passive-view" viewBox="0 0 24 12" aria-hidden="true">
            <circle cx="12" cy="6" r="4" />
          </svg>
        </Item>
      )}
      {members.some(({ byzantineStrategies }) => byzantineStrategies !== null) && (
        <Item label={legend.byzantine}>
          <ByzantineIcon />
        </Item>
      )}
    </>
  );
}
