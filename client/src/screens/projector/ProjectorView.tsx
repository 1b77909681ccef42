import { getProtocolName } from '../../protocols/registry.js';
import { useCluster, useNavigation } from '../../stores/index.js';
import { ClusterPanel } from '../cluster/diagram/ClusterPanel.js';
import { Legend } from '../cluster/diagram/Legend.js';
import { HeadlineBar } from '../cluster/headline/HeadlineBar.js';
import { narrationText } from '../cluster/headline/text.js';
import { PlaybackIndicator } from '../cluster/playback/PlaybackIndicator.js';
import { ClusterPhaseIndicator } from '../cluster/results/PhaseIndicator.js';
import { ProtocolResults } from '../cluster/results/ResultsPane.js';
import { Slot } from '../feature.js';
import { formatRoomCode, useInvite } from '../lobby/invite/invite.js';
import { getRunProtocol } from '../run-protocol.js';
import { ProjectorLobby } from './ProjectorLobby.js';
import './projector.css';
import '../cluster/results/results.css';

/**
 * The projector view of a run: the headline, the cluster diagram and the results in large type, with no
 * controls.
 */
export function ProjectorView() {
  const cluster = useCluster();
  const navigation = useNavigation();
  const invite = useInvite();
  const { protocol } = cluster.status.value;
  const { History, phase } = getRunProtocol(cluster);
  if (navigation.view.value === 'lobby') return <ProjectorLobby />;
  return (
    <main class="projector">
      <Slot name="run">
        <HeadlineBar />
        <div class="projector-panes" inert>
          <ClusterPanel />
          <div class="panel results-pane">
            {History !== undefined && phase === undefined ? (
              <h2>{narrationText.value.history}</h2>
            ) : (
              <ClusterPhaseIndicator />
            )}
            <ProtocolResults />
            <Legend />
          </div>
        </div>
      </Slot>
      {/* The join address, for students who arrive late. */}
      <footer class="projector-footer">
        <p>
          {invite.address} <strong>{formatRoomCode(invite.code)}</strong>
        </p>
        <PlaybackIndicator />
        {protocol !== null && <p>{getProtocolName(protocol)}</p>}
      </footer>
    </main>
  );
}
