import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { type SidePanelWithButton, sidePanelsWithButton, useScreen } from '../screen.js';
import { getDisplayedSafetyReport } from './displayed-safety.js';
import { summariseInvariants } from './InvariantsPanel.js';

/** Returns the side panels that have content for the current run. */
export function useAvailablePanels(): readonly SidePanelWithButton[] {
  const screen = useScreen();
  const safety = screen.safety.value;
  const { nodes } = screen.store.panels.value;
  const isAvailable: { readonly [P in SidePanelWithButton]: boolean } = {
    messages: true,
    events: true,
    invariants: safety !== null,
    membership: screen.supportsReconfiguration && screen.canControlCluster && screen.isRunActive,
    costs: screen.kind === 'log' && screen.app.status.value.isMember,
    leases: [...nodes.values()].some(({ observation }) => observation?.lease !== undefined),
  };
  return sidePanelsWithButton.filter((panel) => isAvailable[panel]);
}

/** The buttons that toggle the side panels, of which one is open at a time. */
export function SidePanelButtons() {
  const screen = useScreen();
  const text = runStrings.value.panels;
  const safety = getDisplayedSafetyReport(screen);
  const rules = safety === null ? null : summariseInvariants(screen, safety);
  return (
    <div class="panel-buttons">
      {useAvailablePanels().map((panel) => (
        <Button
          key={panel}
          pressed={screen.panel.value === panel}
          kind={panel === 'invariants' && rules?.isAlarm === true ? 'fault' : 'plain'}
          onClick={() => screen.showPanel(screen.panel.value === panel ? null : panel)}
        >
          {panel === 'invariants' ? (rules?.text ?? '') : text[panel]}
        </Button>
      ))}
    </div>
  );
}
