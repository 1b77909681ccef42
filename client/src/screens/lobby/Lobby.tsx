import { isRunActive } from '../../cluster/cluster.js';
import { useCluster, useRoom, useRoster } from '../../stores/index.js';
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
  const cluster = useCluster();
  const room = useRoom();
  const roster = useRoster();
  const isPlanning = getVoterChoice({ cluster, room, roster }).isDivided && !isRunActive(cluster);
  return (
    <main class={isPlanning ? 'lobby planning' : 'lobby'}>
      <InvitePanel />
      <Slot name="lobbyDiagram">
        <MeshDiagram />
      </Slot>
      {isWaitingForHost({ cluster, room }) ? <WaitingPanel /> : <StartPanel />}
      <TabList />
      <PermissionsPanel />
    </main>
  );
}
