import { runStrings } from '../../strings/index.js';
import { firstApart } from '../model/contents.js';
import { AskBox } from '../parts/AskBox.js';
import { BecameLine, OwnWord, SayWords } from '../parts/SayWords.js';
import { Tabs } from '../parts/Tabs.js';
import { Together } from '../parts/Together.js';
import { type RecordView, recordViews, useScreen } from '../screen.js';
import { Ballots } from './Ballots.js';
import { Decided } from './Decided.js';
import { Deliveries } from './Deliveries.js';
import { History } from './History.js';
import { Logs } from './Logs.js';
import { Sequences } from './Sequences.js';
import { violationOf } from './violation.js';

/** The pane beside the cluster diagram, which shows the protocol's results and an input for new commands. */
export function Record() {
  const screen = useScreen();
  const text = runStrings.value;
  const views = useViews();
  const ask = text.command.title(screen.self?.name ?? text.common.you);
  const title = screen.kind === 'log' ? text.record.title : null;
  return (
    <div class="panel record">
      {title !== null && (
        <header>
          <h2>{title}</h2>
          {views.length > 1 && (
            <Tabs
              label={title}
              of={views.map((view) => [view, text.record[view]])}
              shown={shownOf(views, screen.record.value)}
              show={(view) => screen.showRecord(view)}
            />
          )}
        </header>
      )}
      <Shown />
      {screen.kind === 'log' && <Decided />}
      {screen.app.recorded === undefined && <AskSomething title={ask} />}
    </div>
  );
}

/** Renders the input that suits the protocol and this tab's permissions. */
function AskSomething(props: { readonly title: string }) {
  const { kind, mayType } = useScreen();
  return kind === 'log' || !mayType ? <Say {...props} /> : <AskBox {...props} />;
}

/** An input for a preset or custom message, with a collapsed input for other store commands. */
function Say(props: { readonly title: string }) {
  const screen = useScreen();
  return (
    <div class="record-say">
      {screen.mayType ? <OwnWord /> : <SayWords />}
      <BecameLine />
      {screen.mayType && (
        <details>
          <summary>{runStrings.value.say.typed}</summary>
          <AskBox {...props} />
        </details>
      )}
    </div>
  );
}

/** Renders the protocol's results in the selected form, such as the merged log or each node's own log. */
export function Shown() {
  const screen = useScreen();
  const view = shownOf(useViews(), screen.record.value);
  if (screen.kind === 'broadcast' || view === 'said') return <Deliveries />;
  if (view === 'together') return <Together />;
  if (view === 'history') return <History />;
  switch (screen.profile.record) {
    case 'log':
      return <Logs />;
    case 'slots':
      return <Sequences />;
    case 'ballots':
      return <Ballots />;
  }
}

/** Returns the result tabs that are available for the current run. */
function useViews(): readonly RecordView[] {
  const screen = useScreen();
  const { kind, store, app, nodes } = screen;
  if (kind !== 'log') return ['nodes'];
  // There is no single merged log once Byzantine nodes have made the stores diverge.
  const isOne = firstApart(store.panels.value.stores, nodes.value) === null && violationOf(screen) === null;
  return recordViews.filter(
    (view) =>
      ({
        history: isOne,
        nodes: true,
        said: store.panels.value.deliveries.size > 0,
        // This tab shows the live store, so it is unavailable for an earlier time.
        together: app.status.value.takesPart && store.past.shown.value === null,
      })[view],
  );
}

function shownOf(views: readonly RecordView[], chosen: RecordView): RecordView {
  return views.includes(chosen) ? chosen : (views[0] ?? 'nodes');
}
