import type { Stores } from '../stores/index.js';
import { runActions } from './actions/run-actions.js';
import { ClusterView } from './cluster/ClusterView.js';
import { EventLogPanel } from './cluster/events/EventLogPanel.js';
import { SpaceTimePanel } from './cluster/events/SpaceTimePanel.js';
import { getDisplayedSafetyReport } from './cluster/safety/displayed-safety.js';
import { InvariantsPanel, summariseInvariants } from './cluster/safety/InvariantsPanel.js';
import { panelsText } from './cluster/text.js';
import type { Feature } from './feature.js';
import { Lobby } from './lobby/Lobby.js';
import { RejectedUpdatesList } from './notices/RejectedUpdatesList.js';
import { RoomNotices } from './notices/RoomNotices.js';
import { MyNodeScreen } from './phone/MyNodeScreen.js';
import { ProjectorReplaySync } from './projector/ProjectorReplaySync.js';
import { ProjectorView } from './projector/ProjectorView.js';
import { getRunText } from './run-protocol.js';

/** The parts of the screens that a tab does not need in order to join. They load and register like a feature. */
export const runScreens: Feature = {
  slots: {
    runScreen: ({ navigation }) => {
      if (navigation.isProjector) return <ProjectorView />;
      return navigation.view.value === 'my-node' ? <MyNodeScreen /> : <ClusterView />;
    },
    notices: () => <RoomNotices />,
    background: ({ navigation }) => navigation.isProjector && <ProjectorReplaySync />,
    dialog: (_, { name }) => name === 'refused' && <RejectedUpdatesList />,
    lobby: () => <Lobby />,
    protocolName: ({ cluster }) => <>{getRunText(cluster).name}</>,
  },
  sidePanels: [
    { name: 'messages', label: () => panelsText.value.messages, Content: SpaceTimePanel },
    { name: 'events', label: () => panelsText.value.events, Content: EventLogPanel },
    {
      name: 'invariants',
      label: (stores) => getInvariantSummary(stores)?.text ?? '',
      isAvailable: ({ viewStore }) => viewStore.safety.value !== null,
      isAlarm: (stores) => getInvariantSummary(stores)?.isAlarm === true,
      Content: InvariantsPanel,
    },
  ],
  actions: runActions,
};

function getInvariantSummary(stores: Stores) {
  const safety = getDisplayedSafetyReport(stores);
  return safety === null ? null : summariseInvariants(stores, safety);
}
