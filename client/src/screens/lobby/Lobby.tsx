import { useCluster, useConnection, useRoom, useRoster } from '../../stores/index.js';
import { Slot } from '../feature.js';
import { InvitePanel } from './invite/InvitePanel.js';
import { MeshDiagram } from './MeshDiagram.js';
import { PermissionsPanel } from './permissions/PermissionsPanel.js';
import { StartPanel } from './StartPanel.js';
import { TabList } from './TabList.js';
import { chooseVoters, getVoterChoice } from './voter-choice.js';
import { isWaitingForHost, WaitingPanel } from './WaitingPanel.js';
import './lobby.css';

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
  return (
    <main class={plan === null ? 'lobby' : 'lobby planning'}>
      {connection !== null ? <InvitePanel /> : <Slot name="standaloneSetup" />}
      <Slot name="lobbyDiagram">
        <MeshDiagram />
      </Slot>
      {isWaitingForHost({ cluster, room }) ? <WaitingPanel /> : <StartPanel />}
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
