import { isNodeUp } from '../../../api/availability.js';
import { getProtocolKind } from '../../../cluster/cluster.js';
import { isNodeShownAsRunning } from '../../../model/layout/node-appearance.js';
import type { ProtocolView } from '../../../protocols/protocol-view.js';
import { useCluster, useStores } from '../../../stores/index.js';
import { type ClusterMember, useClusterMembers } from '../../members.js';
import { getRunProtocol } from '../../run-protocol.js';
import { narrationText } from '../headline/text.js';
import './results.css';

/** Lists the protocol's phases and marks the one that the cluster is in. */
export function ClusterPhaseIndicator() {
  const cluster = useCluster();
  const protocol = getRunProtocol(cluster);
  const running = useClusterMembers().flatMap(({ look, node }) =>
    isNodeShownAsRunning(look) ? (node?.observation ?? []) : [],
  );
  return <PhaseList protocol={protocol} current={protocol.phase?.ofCluster(running)} />;
}

/** Lists the protocol's phases and marks the one that the user's own node is in. */
export function OwnPhaseIndicator({ member }: { readonly member: ClusterMember }) {
  const { cluster, roster } = useStores();
  const { nodes } = cluster.status.value;
  const { protocol } = member;
  const own = member.node?.observation ?? null;
  if (own === null) return null;
  if (getProtocolKind(cluster) !== 'decision')
    return <PhaseList protocol={protocol} current={protocol.phase?.ofNode(own)} />;
  // When choosing a single value, an acceptor has no phase of its own, so show the proposer's.
  const running = roster.tabs.filter(isNodeUp).flatMap(({ id }) => nodes[id]?.observation ?? []);
  return <PhaseList protocol={protocol} current={protocol.phase?.ofCluster([own, ...running])} />;
}

function PhaseList(props: { readonly protocol: ProtocolView; readonly current: string | null | undefined }) {
  const { phases } = props.protocol.text.value;
  if (phases === undefined) return null;
  return (
    <ol class="phase-list" aria-label={narrationText.value.phase}>
      {Object.entries(phases).map(([phase, label]) => (
        <li key={phase} aria-current={phase === props.current ? 'step' : undefined}>
          {label}
        </li>
      ))}
    </ol>
  );
}
