import { canControl, isRunActive } from '../../cluster/cluster.js';
import { useCluster, useConnection, useRoom, useRoster } from '../../stores/index.js';
import { isSpectator } from '../../stores/room.js';
import { LoadingMessage, Slot } from '../feature.js';
import { InvitePanel } from './invite/InvitePanel.js';
import { PermissionsPanel } from './permissions/PermissionsPanel.js';
import { TabList } from './TabList.js';
import { chooseVoters, getVoterChoice } from './voter-choice.js';
import { WaitingPanel } from './WaitingPanel.js';

/**
 * The lobby screen, with the invitation, the mesh diagram, the choice of voters and the settings for the next
 * run.
 */
export function Lobby() {
  const cluster = useCluster();
  const room = useRoom();
  const connection = useConnection();
  const roster = useRoster();
  const { voters, plan } = getVoterChoice({ cluster, room, roster });
  const waits = !isRunActive(cluster) && !canControl(cluster) && !isSpectator(room);
  return (
    <main class={plan === null ? 'lobby' : 'lobby planning'}>
      {connection !== null ? <InvitePanel /> : <Slot name="standaloneSetup" />}
      <Slot name="lobbyDiagram">
        <Slot name="meshDiagram" />
      </Slot>
      {waits ? (
        <WaitingPanel />
      ) : (
        <Slot name="startPanel">
          <section class="panel start">
            <LoadingMessage />
          </section>
        </Slot>
      )}
      <TabList
        voters={voters}
        plan={plan}
        choose={(id) =>
          chooseVoters(voters.includes(id) ? voters.filter((each) => each !== id) : [...voters, id])
        }
      />
      {connection !== null && <PermissionsPanel />}
    </main>
  );
}
