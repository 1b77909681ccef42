import { useMemo } from 'preact/hooks';
import { withoutControl } from '../../../cluster/cluster.js';
import { DeliveriesPanel } from '../../../protocols/common/broadcast/DeliveriesPanel.js';
import { ClusterPanel } from '../../../screens/cluster/diagram/ClusterPanel.js';
import { Inspector } from '../../../screens/cluster/inspector/Inspector.js';
import { NodeStates } from '../../../screens/cluster/results/ResultsPane.js';
import { useDisplayedRun } from '../../../screens/use-displayed-run.js';
import { StoresProvider, useStores } from '../../../stores/index.js';
import { useIsNarrow } from '../../../ui/hooks/useIsNarrow.js';
import { findOutcome, findStep } from '../progress.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import './lab.css';

const panels = { nodes: NodeStates, deliveries: CompactDeliveries };

/** Shows the step's own view, the picture of a solved round, or otherwise the live cluster. */
export function LabPicture({ view: { active, progress, round, self, isSolo, isPaused, act } }: LabViewProps) {
  const outcome = progress.phase === 'result' ? findOutcome(active.lab, progress) : undefined;
  const hasResult =
    outcome !== undefined && (round.drawnVerdicts?.includes(outcome.verdict) ?? outcome.isSolved);
  const View = hasResult ? round.Result : findStep(active.lab, progress)?.View;
  if (View === undefined) return progress.run === null ? null : <LiveScene panel={round.panel} />;
  return (
    <div class="panel lab-picture" inert={isPaused}>
      <View
        {...active.context}
        self={self}
        isSolo={isSolo}
        onAnswer={(choice) => self !== null && act(() => active.answer(self, choice, progress))}
        onComplete={(result) => act(() => active.complete(result, progress))}
      />
    </div>
  );
}

function LiveScene({ panel }: { readonly panel: keyof typeof panels | undefined }) {
  const stores = useStores();
  // The inspector only observes, so that a member cannot crash a classmate's node from it.
  const observing = useMemo(() => ({ ...stores, cluster: withoutControl(stores.cluster) }), [stores]);
  const isNarrow = useIsNarrow();
  const setOwnNode = stores.cluster.control?.setOwnNode ?? null;
  const Panel = panel === undefined ? undefined : panels[panel];
  return (
    <StoresProvider stores={observing}>
      <div class="panel lab-scene">
        <ClusterPanel
          hasStatus={false}
          labelsOwnNode={false}
          {...(setOwnNode && { onNodeClick: setOwnNode })}
        />
        {Panel !== undefined &&
          (isNarrow ? (
            <details class="lab-details">
              <summary>{labsText.value.allNodes}</summary>
              <Panel />
            </details>
          ) : (
            <div class="lab-panel">
              <Panel />
            </div>
          ))}
        {stores.selection.inspected.value !== null && <Inspector />}
      </div>
    </StoresProvider>
  );
}

function CompactDeliveries() {
  return <DeliveriesPanel run={useDisplayedRun()} isCompact />;
}
