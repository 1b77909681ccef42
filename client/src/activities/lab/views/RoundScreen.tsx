import type { ComponentChildren } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { withoutControl } from '../../../cluster/cluster.js';
import { ActionButton } from '../../../workbench/actions/action.js';
import { goToNow, isShowingNow, replaySlowly, stepBack } from '../../../workbench/actions/run-actions.js';
import { ClusterScene, ClusterView } from '../../../workbench/ClusterView.js';
import { Headline } from '../../../workbench/headline/Headline.js';
import { StoresProvider, useStores } from '../../../workbench/stores/index.js';
import { TimelineStore } from '../../../workbench/stores/timeline.js';
import type { LabStep } from '../lab.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import '../../../workbench/cluster-view.css';
import './lab.css';

type Props = LabViewProps & {
  readonly sentence: ComponentChildren;
  readonly actions: ComponentChildren;
  /** Replaces the nodes, the logs, the panels and the timeline, any of which could reveal a secret role. */
  readonly View: LabStep['View'] | undefined;
};

/** Shows a step or a result on the cluster screen. */
export function RoundScreen({ view, View, ...parts }: Props) {
  const { driver, progress, self, isAlone, act } = view;
  const sentence = (
    <div class="lab-sentence" aria-live="polite">
      {parts.sentence}
    </div>
  );
  const actions = <div class="lab-actions">{parts.actions}</div>;
  if (View === undefined && !view.isProjector) return <LiveCluster {...{ view, sentence, actions }} />;
  return (
    <main class="cluster-view">
      <header>{sentence}</header>
      {View === undefined ? (
        <ClusterScene />
      ) : (
        <div class="lab-picture" inert={view.isPaused}>
          <View
            {...driver.context}
            self={self}
            isSolo={isAlone}
            onAnswer={(choice) => self !== null && act(() => driver.answer(self, choice, progress))}
            onComplete={(result) => act(() => driver.complete(result, progress))}
          />
        </div>
      )}
      <footer>{actions}</footer>
    </main>
  );
}

function LiveCluster({ view: { progress }, sentence, actions }: Omit<Props, 'View'>) {
  const stores = useStores();
  // Only the lab's moves change the run. The inspector cannot crash a node, and a replay pauses nothing.
  const observing = useMemo(() => {
    const cluster = withoutControl(stores.cluster);
    const timeline = new TimelineStore(cluster, stores.room, stores.viewStore, stores.commands);
    return { ...stores, cluster, timeline };
  }, [stores]);
  // A replay would hide the next instruction.
  useEffect(() => () => observing.timeline.goToNow(), [observing, progress.step?.name]);
  const setOwnNode = progress.phase === 'play' && stores.cluster.control?.setOwnNode;
  const isNow = isShowingNow(observing);
  return (
    <StoresProvider stores={observing}>
      <ClusterView
        sentence={
          isNow ? (
            sentence
          ) : (
            <div class="lab-sentence">
              <Headline />
            </div>
          )
        }
        actions={isNow ? actions : <ReplayActions />}
        onSelect={(subject) =>
          setOwnNode && subject.node ? setOwnNode(subject.node) : stores.selection.inspect(subject)
        }
      />
    </StoresProvider>
  );
}

function ReplayActions() {
  return (
    <div class="lab-actions">
      <p class="lab-status">{labsText.value.replaying}</p>
      <div class="lab-slots">
        <ActionButton action={replaySlowly} />
        <ActionButton action={goToNow} />
        <ActionButton action={stepBack} />
      </div>
    </div>
  );
}
