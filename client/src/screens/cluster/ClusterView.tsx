import { GroupBar } from '../../features/groups/GroupBar.js';
import { GroupOverview } from '../../features/groups/GroupOverview.js';
import { ScenarioButtons } from '../../lessons/scenarios/ScenarioButtons.js';
import { useCluster, useNavigation, useRoom } from '../../stores/index.js';
import { clusterViewPanes } from '../../stores/navigation.js';
import { getGroups } from '../../stores/room.js';
import { runStrings } from '../../strings/index.js';
import { Tabs } from '../../ui/Tabs.js';
import { ClusterPanel } from './ClusterPanel.js';
import { HeadlineBar } from './HeadlineBar.js';
import { ResultsPane } from './ResultsPane.js';
import { SidePanel } from './SidePanel.js';
import { SidePanelButtons } from './SidePanelButtons.js';

/** The main screen, which shows either one run in detail or the overview of all groups. */
export function ClusterView() {
  const room = useRoom();
  const navigation = useNavigation();
  return (
    <>
      {getGroups(room).length > 0 && <GroupBar />}
      {navigation.isOverview.value ? <GroupOverview /> : <RunLayout />}
    </>
  );
}

/** Lays out one run: the headline, the cluster diagram and the results. Everything else is in side panels. */
export function RunLayout() {
  const cluster = useCluster();
  const navigation = useNavigation();
  const { pane } = navigation;
  const text = runStrings.value;
  const titles = { cluster: text.cluster.title, results: text.results.title };
  return (
    <main class={`cluster-view shows-${pane.value}`}>
      <HeadlineBar />
      <ClusterPanel />
      <ResultsPane />
      <div class="cluster-view-footer">
        <div class="pane-tabs">
          <Tabs
            label={text.panels.viewSwitch}
            of={clusterViewPanes.map((each) => [each, titles[each]])}
            shown={pane.value}
            show={(each) => {
              pane.value = each;
            }}
          />
        </div>
        {cluster.control !== null && <ScenarioButtons />}
        <SidePanelButtons />
      </div>
      <SidePanel />
    </main>
  );
}
