import { isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { isTabRunning } from '../../model/membership/waiting.js';
import { getClusterPhase, getNodePhase, protocolPhases } from '../../model/narration/index.js';
import { runStrings } from '../../strings/index.js';
import { type ClusterMember, useClusterMembers } from '../members.js';
import { useScreen } from '../screen.js';

/** Lists the protocol's phases and marks the one that the cluster is in. */
export function ClusterPhaseIndicator() {
  const protocol = useScreen().app.status.value.protocol ?? '';
  const running = useClusterMembers().flatMap(({ look, node }) =>
    isNodeShownAsRunning(look) ? (node?.observation ?? []) : [],
  );
  return <PhaseList protocol={protocol} current={getClusterPhase(protocol, running)} />;
}

/** Lists the protocol's phases and marks the one that the user's own node is in. */
export function OwnPhaseIndicator({ member }: { readonly member: ClusterMember }) {
  const screen = useScreen();
  const { protocol, nodes } = screen.app.status.value;
  const own = member.node?.observation ?? null;
  if (protocol === null || own === null) return null;
  if (screen.kind !== 'decision')
    return <PhaseList protocol={protocol} current={getNodePhase(protocol, own)} />;
  // A Paxos acceptor has no phase of its own, so show the proposer's.
  const running = screen.tabs.filter(isTabRunning).flatMap(({ id }) => nodes[id]?.observation ?? []);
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
