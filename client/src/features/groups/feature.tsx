import { canControl, isRunActive } from '../../cluster/cluster.js';
import type { Action } from '../../screens/actions/action.js';
import type { Feature } from '../../screens/feature.js';
import { groupChoice } from '../../screens/lobby/group-choice.js';
import { getVoterChoice } from '../../screens/lobby/voter-choice.js';
import { showGroup } from '../../stores/group-navigation.js';
import { getGroups, getTabs } from '../../stores/room.js';
import { GroupBar } from './GroupBar.js';
import { GroupPreview, GroupSizeSelector, RunningGroups } from './GroupChoice.js';
import { GroupOverview } from './GroupOverview.js';
import { GroupSelect } from './GroupSelect.js';
import { groupsText } from './text.js';

/** Shows the next group's cluster, or the overview after the last group. */
const showNextGroup: Action = {
  label: () => groupsText.value.nextShortcut,
  shortcut: { keys: ['g'], when: ({ room }) => getGroups(room).length > 0 },
  isAvailable: ({ room }) => room !== null,
  perform: (stores) => {
    const running = getGroups(stores.room);
    const at = stores.navigation.isOverview.value ? -1 : running.findIndex((group) => group.shown);
    showGroup(stores, running[at + 1]?.run ?? null);
  },
};

/** Splits a large class into groups that each run their own cluster. */
export const groups: Feature = {
  slots: {
    lobbyDiagram: (stores) => getVoterChoice(stores).plan !== null && <GroupPreview />,
    startOptions: ({ cluster, room }) => (
      <>
        {canControl(cluster) && !isRunActive(cluster) && <GroupSizeSelector />}
        {getGroups(room).length > 0 && <RunningGroups />}
      </>
    ),
    voterChoice: ({ room }, { tab }) => {
      const plan = groupChoice.plan(getTabs(room));
      return plan !== null && <GroupSelect tab={tab} plan={plan} />;
    },
    aboveClusterView: ({ room }) => getGroups(room).length > 0 && <GroupBar />,
    run: ({ navigation }) => navigation.isOverview.value && <GroupOverview />,
  },
  actions: [showNextGroup],
};
