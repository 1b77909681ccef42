import { runStrings } from '../../strings/index.js';
import { findFirstDivergence } from '../model/digests.js';
import { CoordinationPanel } from '../parts/CoordinationPanel.js';
import { CustomMessageInput, MessageStatusLine, PresetButtons } from '../parts/MessageControls.js';
import { ProtocolInput } from '../parts/ProtocolInput.js';
import { Tabs } from '../parts/Tabs.js';
import { type RecordView, recordViews, useScreen } from '../screen.js';
import { BallotsPanel } from './Ballots.js';
import { CommittedCommands } from './CommittedCommands.js';
import { DeliveriesPanel } from './Deliveries.js';
import { LogsPanel } from './Logs.js';
import { MergedLogView } from './MergedLogView.js';
import { SequencesPanel } from './Sequences.js';
import { agreementViolationOf } from './violation.js';

/** The pane beside the cluster diagram, which shows the protocol's results and an input for new commands. */
export function ResultsPane() {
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
      <ProtocolResults />
      {screen.kind === 'log' && <CommittedCommands />}
      {screen.app.recorded === undefined && <CommandInput title={ask} />}
    </div>
  );
}

/** Renders the input that suits the protocol and this tab's permissions. */
function CommandInput(props: { readonly title: string }) {
  const { kind, canTypeFreely } = useScreen();
  return kind === 'log' || !canTypeFreely ? <MessageInput {...props} /> : <ProtocolInput {...props} />;
}

/** An input for a preset or custom message, with a collapsed input for other store commands. */
function MessageInput(props: { readonly title: string }) {
  const screen = useScreen();
  return (
    <div class="record-say">
      {screen.canTypeFreely ? <CustomMessageInput /> : <PresetButtons />}
      <MessageStatusLine />
      {screen.canTypeFreely && (
        <details>
          <summary>{runStrings.value.submit.typed}</summary>
          <ProtocolInput {...props} />
        </details>
      )}
    </div>
  );
}

/** Renders the protocol's results in the selected form, such as the merged log or each node's own log. */
export function ProtocolResults() {
  const screen = useScreen();
  const view = shownOf(useViews(), screen.record.value);
  if (screen.kind === 'broadcast' || view === 'said') return <DeliveriesPanel />;
  if (view === 'together') return <CoordinationPanel />;
  if (view === 'history') return <MergedLogView />;
  switch (screen.profile.recordKind) {
    case 'log':
      return <LogsPanel />;
    case 'slots':
      return <SequencesPanel />;
    case 'ballots':
      return <BallotsPanel />;
  }
}

/** Returns the result tabs that are available for the current run. */
function useViews(): readonly RecordView[] {
  const screen = useScreen();
  const { kind, store, app, nodes } = screen;
  if (kind !== 'log') return ['nodes'];
  // There is no single merged log once Byzantine nodes have made the stores diverge.
  const isOne =
    findFirstDivergence(store.panels.value.stores, nodes.value) === null &&
    agreementViolationOf(screen) === null;
  return recordViews.filter(
    (view) =>
      ({
        history: isOne,
        nodes: true,
        said: store.panels.value.deliveries.size > 0,
        // This tab shows the live store, so it is unavailable for an earlier time.
        together: app.status.value.isMember && store.past.shown.value === null,
      })[view],
  );
}

function shownOf(views: readonly RecordView[], chosen: RecordView): RecordView {
  return views.includes(chosen) ? chosen : (views[0] ?? 'nodes');
}
