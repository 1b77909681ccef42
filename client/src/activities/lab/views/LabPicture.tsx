import { useMemo } from 'preact/hooks';
import { withoutControl } from '../../../cluster/cluster.js';
import { ClusterScene } from '../../../screens/cluster/ClusterView.js';
import { Inspector } from '../../../screens/cluster/inspector/Inspector.js';
import { StoresProvider, useStores } from '../../../stores/index.js';
import { findOutcome, findStep } from '../progress.js';
import type { LabViewProps } from './lab-view.js';
import './lab.css';

/** Shows the step's own view, the picture of a solved round, or otherwise the live cluster. */
export function LabPicture({ view: { active, progress, round, self, isSolo, isPaused, act } }: LabViewProps) {
  const outcome = progress.phase === 'result' ? findOutcome(active.lab, progress) : undefined;
  const hasResult =
    outcome !== undefined && (round.drawnVerdicts?.includes(outcome.verdict) ?? outcome.isSolved);
  const View = hasResult ? round.Result : findStep(active.lab, progress)?.View;
  if (View === undefined) return progress.run === null ? null : <LiveScene />;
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

function LiveScene() {
  const stores = useStores();
  // The inspector only observes, so that a member cannot crash a classmate's node from it.
  const observing = useMemo(() => ({ ...stores, cluster: withoutControl(stores.cluster) }), [stores]);
  const setOwnNode = stores.cluster.control?.setOwnNode ?? null;
  return (
    <StoresProvider stores={observing}>
      <div class="panel lab-scene">
        <ClusterScene
          onSelect={(subject) =>
            setOwnNode && subject.node ? setOwnNode(subject.node) : stores.selection.inspect(subject)
          }
        />
        {stores.selection.inspected.value !== null && <Inspector />}
      </div>
    </StoresProvider>
  );
}
