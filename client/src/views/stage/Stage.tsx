import { runStrings } from '../../strings/index.js';
import { GroupBar } from '../groups/GroupBar.js';
import { Overview } from '../groups/Overview.js';
import { Tabs } from '../parts/Tabs.js';
import { halves, useScreen } from '../screen.js';
import { Cluster } from './Cluster.js';
import { EdgePanel } from './EdgePanel.js';
import { Headline } from './Headline.js';
import { PanelButtons } from './PanelButtons.js';
import { Record } from './Record.js';
import { Setups } from './Setups.js';

/** The main screen, which shows either one run in detail or the overview of all groups. */
export function Stage() {
  const screen = useScreen();
  return (
    <>
      {screen.groups.length > 0 && <GroupBar />}
      {screen.isOverview.value ? <Overview /> : <Laptop />}
    </>
  );
}

/** Lays out one run: the headline, the cluster diagram and the results. Everything else is in side panels. */
export function Laptop() {
  const { half, app } = useScreen();
  const text = runStrings.value;
  const titles = { cluster: text.cluster.title, written: text.record.title };
  return (
    <main class={`stage shows-${half.value}`}>
      <Headline />
      <Cluster />
      <Record />
      <div class="stage-foot">
        <div class="halves">
          <Tabs
            label={text.panels.halves}
            of={halves.map((each) => [each, titles[each]])}
            shown={half.value}
            show={(each) => {
              half.value = each;
            }}
          />
        </div>
        {app.recorded === undefined && <Setups />}
        <PanelButtons />
      </div>
      <EdgePanel />
    </main>
  );
}
