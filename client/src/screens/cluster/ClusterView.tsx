import { useNavigation } from '../../stores/index.js';
import { clusterViewPanes } from '../../stores/navigation.js';
import { Tabs } from '../../ui/Tabs.js';
import { Slot } from '../feature.js';
import { ClusterPanel } from './diagram/ClusterPanel.js';
import { diagramText } from './diagram/text.js';
import { HeadlineBar } from './headline/HeadlineBar.js';
import { ResultsPane } from './results/ResultsPane.js';
import { SidePanel, SidePanelButtons } from './SidePanel.js';
import { panelsText, resultsText } from './text.js';
import './cluster-view.css';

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
  const titles = { cluster: diagramText.value.title, results: resultsText.value.title };
  return (
    <main class="cluster-view" data-pane={pane.value}>
      <HeadlineBar />
      <ClusterPanel />
      <ResultsPane />
      <div class="cluster-view-footer">
        <div class="pane-tabs">
          <Tabs
            label={panelsText.value.viewSwitch}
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
