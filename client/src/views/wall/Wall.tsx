import { Overview } from '../groups/Overview.js';
import { spoken, useInvite } from '../parts/invite.js';
import { protocolName } from '../parts/protocol-names.js';
import { useScreen } from '../screen.js';
import { Cluster } from '../stage/Cluster.js';
import { Headline } from '../stage/Headline.js';
import { PaceMark } from '../stage/PaceMark.js';
import { Shown } from '../stage/Record.js';
import { Gathering } from './Gathering.js';

/**
 * The projector view of a run: the headline, the cluster diagram and the results in large type, with no
 * controls.
 */
export function Wall() {
  const screen = useScreen();
  const invite = useInvite();
  const { protocol } = screen.app.status.value;
  if (screen.view.value === 'lobby') return <Gathering />;
  return (
    <main class="wall">
      {screen.isOverview.value ? (
        <Overview />
      ) : (
        <>
          <Headline />
          <div class="wall-halves" inert>
            <Cluster />
            <div class="panel record">
              <Shown />
            </div>
          </div>
        </>
      )}
      {/* The join address, for students who arrive late. */}
      <footer class="wall-foot">
        <p>
          {invite.address} <strong>{spoken(invite.code)}</strong>
        </p>
        <PaceMark />
        {protocol !== null && <p>{protocolName(protocol)}</p>}
      </footer>
    </main>
  );
}
