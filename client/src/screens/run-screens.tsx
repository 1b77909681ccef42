import type { JSX } from 'preact';
import { useStores } from '../stores/index.js';
import { canManageRoom, getGroupLabId, isSpectator, isTeacher } from '../stores/room.js';
import { runActions } from './actions/run-actions.js';
import { ClusterView } from './cluster/ClusterView.js';
import { Panels } from './cluster/panels/Panels.js';
import { CommandDialog } from './commands/CommandDialog.js';
import { type Feature, Slot } from './feature.js';
import { ExportDialog } from './figure-export/ExportDialog.js';
import { TabTitle } from './frame/TabTitle.js';
import { TopBar } from './frame/TopBar.js';
import { RoomCodeDialog } from './lobby/invite/InvitePanel.js';
import { Lobby } from './lobby/Lobby.js';
import { MembersDialog } from './lobby/members/MembersDialog.js';
import { NetworkDialog, SettingsDialog } from './lobby/settings/SettingsDialog.js';
import { RejectedUpdatesList } from './notices/RejectedUpdates.js';
import { RoomNotices } from './notices/RoomNotices.js';
import { UnloadGuard, UnsavedDataDialog } from './notices/UnsavedData.js';
import { ProjectorPanelSender } from './projector/ProjectedPanel.js';
import { ProjectorReplaySync } from './projector/ProjectorReplaySync.js';
import { ProjectorView } from './projector/ProjectorView.js';

const dialogs: { readonly [name: string]: () => JSX.Element } = {
  code: () => <RoomCodeDialog />,
  command: () => <CommandDialog />,
  'export-figure': () => <ExportDialog />,
  members: () => <MembersDialog />,
  network: () => <NetworkDialog />,
  panels: () => <Panels />,
  refused: () => <RejectedUpdatesList />,
  settings: () => <SettingsDialog />,
  unsaved: () => <UnsavedDataDialog />,
};

/**
 * The parts of the UI that a tab needs only after it has joined a room. They are packaged as a `Feature`, so
 * that they load lazily.
 */
export const runScreensFeature: Feature = {
  slots: {
    // A lab's page renders the bar itself, with the round's title and controls.
    topBar: ({ room }) => <>{getGroupLabId(room) === null && <TopBar />}</>,
    screen: () => (
      <Slot name="page">
        <SelectedScreen />
      </Slot>
    ),
    notices: () => <RoomNotices />,
    background: ({ room, navigation }) => (
      <>
        {navigation.isProjector && <ProjectorReplaySync />}
        {room !== null && !navigation.isProjector && <TabTitle />}
        {isTeacher(room) && <UnloadGuard />}
        {canManageRoom(room) && !isSpectator(room) && <ProjectorPanelSender />}
      </>
    ),
    dialog: (_, { name }) => dialogs[name]?.() ?? false,
  },
  actions: runActions,
};

function SelectedScreen() {
  const { room, navigation } = useStores();
  if (navigation.isProjector) return <ProjectorView />;
  switch (navigation.view.value) {
    case 'lobby':
      if (room === null) return <Slot name="standaloneSetup" />;
      return (
        <>
          <Slot name="aboveLobby" />
          <Lobby />
        </>
      );
    case 'cluster':
      return <ClusterView />;
  }
}
