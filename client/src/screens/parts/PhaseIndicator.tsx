import { getProtocolKind } from '../../cluster/cluster.js';
import { isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { isTabRunning } from '../../model/membership/waiting.js';
import { getClusterPhase, getNodePhase, protocolPhases } from '../../model/narration/index.js';
import { useCluster, useRoster } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { type ClusterMember, useClusterMembers } from '../members.js';

/** Lists the protocol's phases and marks the one that the cluster is in. */
export function ClusterPhaseIndicator() {
  const cluster = useCluster();
  const protocol = cluster.status.value.protocol ?? '';
  const running = useClusterMembers().flatMap(({ look, node }) =>
    isNodeShownAsRunning(look) ? (node?.observation ?? []) : [],
  );
  return <PhaseList protocol={protocol} current={getClusterPhase(protocol, running)} />;
}

/** Lists the protocol's phases and marks the one that the user's own node is in. */
export function OwnPhaseIndicator({ member }: { readonly member: ClusterMember }) {
  const cluster = useCluster();
  const roster = useRoster();
  const { protocol, nodes } = cluster.status.value;
  const own = member.node?.observation ?? null;
  if (protocol === null || own === null) return null;
  if (getProtocolKind(cluster) !== 'decision')
    return <PhaseList protocol={protocol} current={getNodePhase(protocol, own)} />;
  // A Paxos acceptor has no phase of its own, so show the proposer's.
  const running = roster.tabs.filter(isTabRunning).flatMap(({ id }) => nodes[id]?.observation ?? []);
  return <PhaseList protocol={protocol} current={getClusterPhase(protocol, [own, ...running])} />;
}

function PhaseList({ protocol, current }: { readonly protocol: string; readonly current: string | null }) {
  const text = runStrings.value.narration;
  const phases = protocolPhases[protocol];
  if (phases === undefined) return null;
  return (
    <ol class="phase-list" aria-label={text.phase}>
      {phases.map((phase) => (
        <li key={phase} aria-current={phase === current ? 'step' : undefined}>
          {text.phases[phase]}
        </li>
      ))}
    </ol>
  );
}
