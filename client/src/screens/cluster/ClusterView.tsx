import { useNavigation } from '../../stores/index.js';
import { clusterViewPanes } from '../../stores/navigation.js';
import { runStrings } from '../../strings/index.js';
import { Tabs } from '../../ui/Tabs.js';
import { Slot } from '../feature.js';
import { ClusterPanel } from './diagram/ClusterPanel.js';
import { HeadlineBar } from './headline/HeadlineBar.js';
import { ResultsPane } from './results/ResultsPane.js';
import { SidePanel, SidePanelButtons } from './SidePanel.js';

/** The main screen, which shows either one run in detail or the overview of all groups. */
export function ClusterView() {
  return (
    <>
      <Slot name="aboveClusterView" />
      <Slot name="run">
        <RunLayout />
      </Slot>
    </>
  );
}

/** Lays out one run: the headline, the cluster diagram and the results. Everything else is in side panels. */
export function RunLayout() {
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
        <Slot name="clusterButtons" />
        <SidePanelButtons />
      </div>
      <SidePanel />
    </main>
  );
}
