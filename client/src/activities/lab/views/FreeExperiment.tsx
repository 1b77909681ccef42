import { Button } from '../../../ui/Button.js';
import { ClusterView } from '../../../workbench/ClusterView.js';
import { labsText } from '../text.js';
import { Confirmation } from './Confirmation.js';
import type { LabViewProps } from './lab-view.js';
import { StartingNodes } from './StartingNodes.js';
import './lab.css';

/** Shows the cluster without a goal, for a group that has finished the lab. */
export function FreeExperiment({ view, onLeave }: LabViewProps & { readonly onLeave: () => void }) {
  const text = labsText.value;
  const { driver, progress, act } = view;
  return (
    <>
      <div class="lab-goal-bar lab-aside">
        <Button onClick={onLeave}>← {text.summary}</Button>
        <Confirmation
          title={text.newRun}
          warning={text.warnings.newRun}
          isShared={!view.isAlone}
          onConfirm={() => act(() => driver.startFreeRun(progress))}
        />
      </div>
      {progress.run === null ? <StartingNodes view={view} /> : <ClusterView />}
    </>
  );
}
