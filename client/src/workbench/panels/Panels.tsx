import { Tabs } from '../../ui/Tabs.js';
import { MessagesPanel } from '../events/MessagesPanel.js';
import { LogsPicture } from '../picture/ClusterPicture.js';
import { InvariantsPanel, InvariantsStatus } from '../safety/InvariantsPanel.js';
import { useStores } from '../stores/index.js';
import { panelsText } from '../text.js';
import './panels.css';
import { Button } from '../../ui/Button.js';
import { useIsLarge } from '../../ui/hooks/media-queries.js';
import { redact } from '../../ui/redaction/redact.js';
import { actionText } from '../actions/action.text.js';
import { getDisplayedRun, getRunProtocol } from '../run-protocol.js';
import { UserText } from '../UserText.js';

/** Number of rows that each table shows, from its end. */
const maxRows = 50;

/** Lists in full what the cluster has stored, delivered or chosen. */
function StorePanel() {
  const stores = useStores();
  const text = panelsText.value;
  const tables = getRunProtocol(stores.cluster)
    .listStored(getDisplayedRun(stores))
    .filter(({ rows }) => rows.length > 0);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users need the focus to scroll it
    <section class="store-panel" aria-label={text.names.store} tabIndex={0}>
      {tables.length === 0 && <p class="muted">{text.empty}</p>}
      {tables.map(({ title, rows }) => (
        <table key={title}>
          <caption>{title}</caption>
          <tbody>
            {rows.slice(-maxRows).map(({ key, value, note }, i) => (
              <tr key={i}>
                <th scope="row">{redact(key)}</th>
                <td>
                  <UserText text={value} />
                </td>
                {note !== undefined && <td class="muted">{note}</td>}
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </section>
  );
}

const panelNames = ['logs', 'messages', 'store', 'safety'] as const;
const contents = { logs: LogsPicture, messages: MessagesPanel, store: StorePanel, safety: InvariantsPanel };

/** Returns the panel with this name, or the logs. The name may come from storage or from another tab. */
function findPanel(name: string | null | undefined) {
  return panelNames.find((each) => each === name) ?? 'logs';
}

/** The selected panel, below the tabs that select it. */
export function Panels() {
  const { navigation } = useStores();
  const text = panelsText.value;
  const shown = findPanel(navigation.panel.value);
  return (
    <div class="panels">
      <header>
        <Tabs
          label={text.choose}
          of={panelNames.map((name) => [name, text.names[name]])}
          shown={shown}
          show={(name) => navigation.showPanel(name)}
        />
        <InvariantsStatus />
      </header>
      <PanelContent name={shown} />
    </div>
  );
}

export function PanelContent({ name }: { readonly name: string | null | undefined }) {
  const Content = contents[findPanel(name)];
  return (
    <div class="panel-content">
      <Content />
    </div>
  );
}

/** Opens the panels on a screen that is too small to show them beside the picture. */
export function PanelsButton() {
  const { navigation } = useStores();
  if (useIsLarge()) return null;
  return <Button onClick={() => navigation.toggleOverlay('panels')}>{actionText.value.panels}</Button>;
}
