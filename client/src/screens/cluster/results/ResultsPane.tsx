import { getProtocolKind } from '../../../cluster/cluster.js';
import { epochColourIndex } from '../../../model/layout/diagram-style.js';
import { useCluster, useStores } from '../../../stores/index.js';
import { elideCommonPrefix } from '../../../ui/abbreviate.js';
import { redact } from '../../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import { findPanel, getAvailablePanels } from '../../feature.js';
import { getRunProtocol, getRunProtocolText } from '../../run-protocol.js';
import { UserText } from '../../UserText.js';
import { ProtocolPanel } from '../../use-displayed-run.js';
import { narrationText } from '../headline/text.js';
import { Inspector } from '../inspector/Inspector.js';
import { InvariantsStatus, ViolationAlert } from '../safety/InvariantsStatus.js';
import { panelsText } from '../text.js';
import { ClusterPhaseIndicator } from './PhaseIndicator.js';
import '../../../ui/styles/select.css';
import './results.css';

/**
 * The pane beside the cluster diagram. It shows the selected panel or the inspector, and always the input for
 * new commands below it.
 */
export function ResultsPane() {
  const { selection } = useStores();
  return (
    <div class="panel results-pane">
      <ViolationAlert />
      {selection.inspected.value === null ? <SelectedPanel /> : <Inspector />}
    </div>
  );
}

/** The selected panel, below the drop-down that selects it. */
function SelectedPanel() {
  const stores = useStores();
  const { navigation } = stores;
  const panel = findPanel(stores, navigation.panel.value);
  if (panel === undefined) return null;
  return (
    <>
      <header>
        <select
          class="button dropdown panel-select"
          aria-label={panelsText.value.choose}
          value={panel.name}
          onChange={({ currentTarget }) => navigation.showPanel(currentTarget.value)}
        >
          {getAvailablePanels(stores).map(({ name, label }) => (
            <option key={name} value={name}>
              {label(stores)}
            </option>
          ))}
        </select>
        <InvariantsStatus />
      </header>
      {panel.name !== 'invariants' && <ClusterPhaseIndicator />}
      <div class="selected-panel">
        <panel.Content />
      </div>
      {getProtocolKind(stores.cluster) === 'log' && logPanels.includes(panel.name) && <CommittedCommands />}
    </>
  );
}

/** The names of the panels below which the list of committed commands is shown. */
const logPanels = ['history', 'nodes'];

/** Renders the state of each node, such as its log. */
export function NodeStates() {
  return <ProtocolPanel of={getRunProtocol(useCluster()).Results} />;
}

/** Renders the logs of all nodes merged into a single log, which branches where they differ. */
export function MergedLog() {
  const { History } = getRunProtocol(useCluster());
  return History === undefined ? null : <ProtocolPanel of={History} />;
}

/** The number of recent commands to display. */
const maxShown = 12;

/** Lists the most recently committed commands in log order. */
function CommittedCommands() {
  const { cluster, viewStore, roster } = useStores();
  const text = narrationText.value;
  const { committedSoFar } = getRunProtocolText(cluster).wording;
  const { committed } = viewStore.panels.value.narration;
  const inOrder = [...committed.values()].sort((a, b) => a.index - b.index).slice(-maxShown);
  const texts = inOrder.map((entry) => entry.text);
  return (
    <section class="committed-commands" aria-label={committedSoFar}>
      <h3>
        {committedSoFar} {committed.size > 0 && <small>{text.commandCount(committed.size)}</small>}
      </h3>
      {inOrder.length === 0 ? (
        <p class="empty">{text.nothingCommitted}</p>
      ) : (
        <ul class="command-list">
          {inOrder.map((entry, place) => (
            <li
              key={entry.index}
              style={{
                order: -place,
                '--epoch': getEpochColourCssVar(
                  epochColourIndex(getRunProtocol(cluster).diagram, entry.epoch),
                ),
              }}
            >
              <strong title={redact(entry.text)}>
                <UserText text={entry.text} short={elideCommonPrefix(entry.text, texts)} isRepeat />
              </strong>{' '}
              <small>{roster.nameOf(entry.author)}</small>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
