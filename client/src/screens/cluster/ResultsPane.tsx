import { getProtocolKind } from '../../cluster/cluster.js';
import { findFirstDivergence } from '../../model/view-state/digests.js';
import { useCluster, useNavigation, useRoom, useRoster, useViewStore } from '../../stores/index.js';
import { type ResultsView, resultsViews } from '../../stores/navigation.js';
import { canTypeFreely } from '../../stores/room.js';
import { runStrings } from '../../strings/index.js';
import { Tabs } from '../../ui/Tabs.js';
import { CoordinationPanel } from '../parts/CoordinationPanel.js';
import { CustomMessageInput, MessageStatusLine, PresetButtons } from '../parts/MessageControls.js';
import { ClusterPhaseIndicator } from '../parts/PhaseIndicator.js';
import { ProtocolInput } from '../parts/ProtocolInput.js';
import { getRunProfile } from '../protocol-profiles.js';
import { BallotsPanel } from './BallotsPanel.js';
import { CommittedCommands } from './CommittedCommands.js';
import { DeliveriesPanel } from './DeliveriesPanel.js';
import { LogsPanel } from './LogsPanel.js';
import { MergedLogView } from './MergedLogView.js';
import { PbftSequencesPanel } from './Sequences.js';
import { findAgreementViolation } from './violation.js';

/** The pane beside the cluster diagram, which shows the protocol's results and an input for new commands. */
export function ResultsPane() {
  const cluster = useCluster();
  const roster = useRoster();
  const navigation = useNavigation();
  const text = runStrings.value;
  const views = useViews();
  const ask = text.command.title(roster.self?.name ?? text.common.you);
  const title = getProtocolKind(cluster) === 'log' ? text.results.title : null;
  return (
    <div class="panel results-pane">
      {title !== null && (
        <header>
          <h2>{title}</h2>
          {views.length > 1 && (
            <Tabs
              label={title}
              of={views.map((view) => [view, text.results[view]])}
              shown={shownOf(views, navigation.resultsView.value)}
              show={(view) => navigation.showResults(view)}
            />
          )}
        </header>
      )}
      <ClusterPhaseIndicator />
      <ProtocolResults />
      {getProtocolKind(cluster) === 'log' && <CommittedCommands />}
      {cluster.control !== null && <CommandInput title={ask} />}
    </div>
  );
}

/** Renders the input that suits the protocol and this tab's permissions. */
function CommandInput(props: { readonly title: string }) {
  const cluster = useCluster();
  const room = useRoom();
  const kind = getProtocolKind(cluster);
  return kind === 'log' || !canTypeFreely(room) ? <MessageInput {...props} /> : <ProtocolInput {...props} />;
}

/**
 * An input for submitting a preset or typed message. Key-value commands such as `put` have a second input,
 * which is collapsed by default.
 */
function MessageInput(props: { readonly title: string }) {
  const room = useRoom();
  return (
    <div class="results-input">
      {canTypeFreely(room) ? <CustomMessageInput /> : <PresetButtons />}
      <MessageStatusLine />
      {canTypeFreely(room) && (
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
  const cluster = useCluster();
  const navigation = useNavigation();
  const view = shownOf(useViews(), navigation.resultsView.value);
  if (getProtocolKind(cluster) === 'broadcast' || view === 'deliveries') return <DeliveriesPanel />;
  if (view === 'coordination') return <CoordinationPanel />;
  if (view === 'history') return <MergedLogView />;
  switch (getRunProfile(cluster).stateKind) {
    case 'log':
      return <LogsPanel />;
    case 'slots':
      return <PbftSequencesPanel />;
    case 'ballots':
      return <BallotsPanel />;
  }
}

/**
 * Returns the views that the results pane can show for the current run, such as the merged log or each node's
 * log.
 */
function useViews(): readonly ResultsView[] {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const kind = getProtocolKind(cluster);
  const { nodes } = roster;
  if (kind !== 'log') return ['nodes'];
  // There is no single merged log once Byzantine nodes have made the stores diverge.
  const isOne =
    findFirstDivergence(viewStore.panels.value.stores, nodes.value) === null &&
    findAgreementViolation({ cluster, viewStore }) === null;
  return resultsViews.filter(
    (view) =>
      ({
        history: isOne,
        nodes: true,
        deliveries: viewStore.panels.value.deliveries.size > 0,
        // This tab shows the live store, so it is unavailable for an earlier time.
        coordination: cluster.status.value.isMember && viewStore.past.shown.value === null,
      })[view],
  );
}

function shownOf(views: readonly ResultsView[], chosen: ResultsView): ResultsView {
  return views.includes(chosen) ? chosen : (views[0] ?? 'nodes');
}
