import { canControl, getProtocolKind, isRunActive, supportsReconfiguration } from '../../cluster/cluster.js';
import { useCluster, useNavigation, useViewStore } from '../../stores/index.js';
import { type SidePanelWithButton, sidePanelsWithButton } from '../../stores/navigation.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { getDisplayedSafetyReport } from './displayed-safety.js';
import { summariseInvariants } from './InvariantsPanel.js';

/** Returns the side panels that have content for the current run. */
export function useAvailablePanels(): readonly SidePanelWithButton[] {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const safety = viewStore.safety.value;
  const { nodes } = viewStore.panels.value;
  const isAvailable: { readonly [P in SidePanelWithButton]: boolean } = {
    messages: true,
    events: true,
    invariants: safety !== null,
    membership: supportsReconfiguration(cluster) && canControl(cluster) && isRunActive(cluster),
    costs: getProtocolKind(cluster) === 'log' && cluster.status.value.isMember,
    leases: [...nodes.values()].some(({ observation }) => observation?.lease !== undefined),
  };
  return sidePanelsWithButton.filter((panel) => isAvailable[panel]);
}

/** The buttons that toggle the side panels, of which one is open at a time. */
export function SidePanelButtons() {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const navigation = useNavigation();
  const text = runStrings.value.panels;
  const safety = getDisplayedSafetyReport({ cluster, viewStore });
  const rules = safety === null ? null : summariseInvariants({ cluster, viewStore }, safety);
  return (
    <div class="panel-buttons">
      {useAvailablePanels().map((panel) => (
        <Button
          key={panel}
          pressed={navigation.panel.value === panel}
          kind={panel === 'invariants' && rules?.isAlarm === true ? 'fault' : 'plain'}
          onClick={() => navigation.showPanel(navigation.panel.value === panel ? null : panel)}
        >
          {panel === 'invariants' ? (rules?.text ?? '') : text[panel]}
        </Button>
      ))}
    </div>
  );
}
