import { Tabs } from '../../ui/Tabs.js';
import { MessagesPanel } from '../events/MessagesPanel.js';
import { LogsPicture } from '../picture/ClusterPicture.js';
import { InvariantsPanel } from '../safety/InvariantsPanel.js';
import { InvariantsStatus } from '../safety/InvariantsStatus.js';
import { useStores } from '../stores/index.js';
import { StorePanel } from './StorePanel.js';
import { panelsText } from './text.js';
import './panels.css';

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
