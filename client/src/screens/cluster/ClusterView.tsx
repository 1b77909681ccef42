import { ActionBar } from '../actions/ActionBar.js';
import { SubjectMenu } from '../actions/SubjectMenu.js';
import { ClusterPanel } from './diagram/ClusterPanel.js';
import { HeadlineBar } from './headline/HeadlineBar.js';
import { ResultsPane } from './results/ResultsPane.js';
import './cluster-view.css';

/** The main screen, which shows either one run in detail or the overview of all groups. */
export function ClusterView() {
  return (
    <main class="cluster-view">
      <HeadlineBar />
      <ClusterPanel hasInspector />
      <div class="cluster-view-footer">
        <ActionBar />
        <SubjectMenu />
      </div>
      <ResultsPane />
    </main>
  );
}
