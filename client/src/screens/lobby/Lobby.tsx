import { isRunActive } from '../../cluster/cluster.js';
import { useStores } from '../../stores/index.js';
import { Slot } from '../feature.js';
import { InvitePanel } from './invite/InvitePanel.js';
import { MeshDiagram } from './MeshDiagram.js';
import { PermissionsPanel } from './permissions/PermissionsPanel.js';
import { StartPanel } from './StartPanel.js';
import { TabList } from './TabList.js';
import { getVoterChoice } from './voter-choice.js';
import { isWaitingForHost, WaitingPanel } from './WaitingPanel.js';
import './lobby.css';

/**
 * The lobby screen, with the invitation, the mesh diagram, the choice of voters and the settings for the next
 * run.
 */
export function Lobby() {
  const stores = useStores();
  const isPlanning = getVoterChoice(stores).isDivided && !isRunActive(stores.cluster);
  return (
    <main class={isPlanning ? 'lobby planning' : 'lobby'}>
      <InvitePanel />
      <Slot name="lobbyDiagram">
        <MeshDiagram />
      </Slot>
      {isWaitingForHost(stores) ? <WaitingPanel /> : <StartPanel />}
      <TabList />
      <PermissionsPanel />
    </main>
  );
}
