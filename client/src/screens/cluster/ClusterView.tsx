import { GroupBar } from '../../features/groups/GroupBar.js';
import { GroupOverview } from '../../features/groups/GroupOverview.js';
import { ScenarioButtons } from '../../lessons/scenarios/ScenarioButtons.js';
import { runStrings } from '../../strings/index.js';
import { Tabs } from '../../ui/Tabs.js';
import { clusterViewPanes, useScreen } from '../screen.js';
import { ClusterPanel } from './ClusterPanel.js';
import { HeadlineBar } from './HeadlineBar.js';
import { ResultsPane } from './ResultsPane.js';
import { SidePanel } from './SidePanel.js';
import { SidePanelButtons } from './SidePanelButtons.js';

/** The main screen, which shows either one run in detail or the overview of all groups. */
export function ClusterView() {
  const screen = useScreen();
  return (
    <>
      {screen.groups.length > 0 && <GroupBar />}
      {screen.isOverview.value ? <GroupOverview /> : <RunLayout />}
    </>
  );
}

/** Lays out one run: the headline, the cluster diagram and the results. Everything else is in side panels. */
export function RunLayout() {
  const { pane, app } = useScreen();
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
        {app.recorded === undefined && <ScenarioButtons />}
        <SidePanelButtons />
      </div>
      <SidePanel />
    </main>
  );
}
