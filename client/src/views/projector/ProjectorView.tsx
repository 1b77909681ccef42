import { ClusterPanel } from '../cluster/ClusterPanel.js';
import { HeadlineBar } from '../cluster/HeadlineBar.js';
import { PlaybackIndicator } from '../cluster/PlaybackIndicator.js';
import { ProtocolResults } from '../cluster/ResultsPane.js';
import { GroupOverview } from '../groups/Overview.js';
import { formatRoomCode, useInvite } from '../parts/invite.js';
import { protocolName } from '../parts/protocol-names.js';
import { useScreen } from '../screen.js';
import { ProjectorLobby } from './ProjectorLobby.js';

/**
 * The projector view of a run: the headline, the cluster diagram and the results in large type, with no
 * controls.
 */
export function ProjectorView() {
  const screen = useScreen();
  const invite = useInvite();
  const { protocol } = screen.app.status.value;
  if (screen.view.value === 'lobby') return <ProjectorLobby />;
  return (
    <main class="wall">
      {screen.isOverview.value ? (
        <GroupOverview />
      ) : (
        <>
          <HeadlineBar />
          <div class="wall-halves" inert>
            <ClusterPanel />
            <div class="panel record">
              <ProtocolResults />
            </div>
          </div>
        </>
      )}
      {/* The join address, for students who arrive late. */}
      <footer class="wall-foot">
        <p>
          {invite.address} <strong>{formatRoomCode(invite.code)}</strong>
        </p>
        <PlaybackIndicator />
        {protocol !== null && <p>{protocolName(protocol)}</p>}
      </footer>
    </main>
  );
}
