import { runStrings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { type ButtonPanel, buttonPanels, useScreen } from '../screen.js';
import { rulesInShort } from './Safety.js';
import { safetyShown } from './safety-shown.js';

/** Returns the side panels that have content for the current run. */
export function usePanels(): readonly ButtonPanel[] {
  const screen = useScreen();
  const safety = screen.safety.value;
  const { nodes } = screen.store.panels.value;
  const isThere: { readonly [P in ButtonPanel]: boolean } = {
    messages: true,
    events: true,
    rules: safety !== null,
    votes: screen.reconfigures && screen.mayDrive && screen.isOn,
    costs: screen.kind === 'log' && screen.app.status.value.takesPart,
    leases: [...nodes.values()].some(({ observation }) => observation?.lease !== undefined),
  };
  return buttonPanels.filter((panel) => isThere[panel]);
}

/** The buttons that toggle the side panels, of which one is open at a time. */
export function PanelButtons() {
  const screen = useScreen();
  const text = runStrings.value.panels;
  const safety = safetyShown(screen);
  const rules = safety === null ? null : rulesInShort(screen, safety);
  return (
    <div class="panel-buttons">
      {usePanels().map((panel) => (
        <Button
          key={panel}
          pressed={screen.panel.value === panel}
          kind={panel === 'rules' && rules?.isAlarm === true ? 'fault' : 'plain'}
          onClick={() => screen.showPanel(screen.panel.value === panel ? null : panel)}
        >
          {panel === 'rules' ? (rules?.text ?? '') : text[panel]}
        </Button>
      ))}
    </div>
  );
}
