import type { ComponentChildren, FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import { isNodeUp } from '../../api/availability.js';
import { EvidenceList } from '../../features/byzantine/Evidence.js';
import { LeasesPanel } from '../../features/leases/LeasesPanel.js';
import { DeliveriesPanel } from '../../protocols/common/broadcast/DeliveriesPanel.js';
import { ClusterPanel } from '../../screens/cluster/diagram/ClusterPanel.js';
import { SpaceTimePanel } from '../../screens/cluster/events/SpaceTimePanel.js';
import { useHeadline } from '../../screens/cluster/headline/HeadlineBar.js';
import { Inspector } from '../../screens/cluster/inspector/Inspector.js';
import { ClusterPhaseIndicator } from '../../screens/cluster/results/PhaseIndicator.js';
import { MergedLog, NodeStates } from '../../screens/cluster/results/ResultsPane.js';
import { InvariantsPanel } from '../../screens/cluster/safety/InvariantsPanel.js';
import { useDisplayedRun } from '../../screens/use-displayed-run.js';
import { useStores } from '../../stores/index.js';
import { Sentence } from '../../ui/Sentence.js';
import type { Facts, Lesson, PanelName, Scene } from '../lesson.js';
import { useStepText } from './StepView.js';
import { playerText } from './text.js';
import './scene.css';

/** The time span of the lease chart, in ms of cluster time. A longer one would make the recent past unreadable. */
const leaseChartSpanMs = 1_200;

export const panels: { readonly [Name in PanelName]: FunctionComponent } = {
  nodes: NodeStates,
  mergedLog: MergedLog,
  deliveries: CompactDeliveries,
  leases: () => <LeasesPanel maxSpanMs={leaseChartSpanMs} />,
  messages: SpaceTimePanel,
  invariants: InvariantsPanel,
  evidence: EvidenceList,
};

type Props = {
  readonly lesson: Lesson;
  readonly scene: Scene;
  /** Whether the cluster is running to the next step. */
  readonly isRunning: boolean;
  /** Whether the panel takes the diagram's place above the text on a phone. */
  readonly isPanelFirst?: boolean;
  /** Replaces the step's own panel. */
  readonly panel?: FunctionComponent | undefined;
  /** The content of the footer. */
  readonly children?: ComponentChildren;
};

/** Shows the cluster during a lesson: the headline, the diagram and the one panel that the step needs. */
export function SceneView({ lesson, scene, isRunning, isPanelFirst, panel: replacement, children }: Props) {
  const { selection } = useStores();
  const text = playerText.value;
  const { panel: own, phase, answer } = lesson.steps[scene.step] ?? {};
  const panel = replacement ?? own;
  const Panel = (typeof panel === 'string' ? panels[panel] : panel) as
    | FunctionComponent<{ readonly facts: Facts }>
    | undefined;
  const headline = useHeadline();
  const stepHeadline = useStepText(lesson)(scene).headline;
  const title =
    isRunning || headline?.isViolation === true ? headline?.text : (stepHeadline ?? headline?.text);
  // A headline can reveal what is about to happen.
  const isPredicting = answer !== undefined && !isRunning;
  const isCatchingUp = useIsCatchingUp() && !isRunning;
  const sentence = isPredicting ? text.predict : (title ?? '');
  useEffect(() => {
    selection.chosenEntry.value = scene.entry ?? null;
  }, [selection, scene]);
  return (
    <div
      class={`panel scene ${Panel === undefined ? '' : 'with-panel'} ${isPanelFirst ? 'panel-first' : ''}`}
      aria-busy={isCatchingUp}
    >
      <div class="scene-headline">
        <h2 class={`scene-title ${headline?.isViolation === true && !isPredicting ? 'violated' : ''}`}>
          <Sentence text={isCatchingUp ? text.catchingUp : sentence} /> <ByzantineNodeNames />
        </h2>
        <span class="chip">{isRunning ? text.running : text.paused}</span>
      </div>
      <ClusterPanel hasInspector hasBriefLegend hasStatus={false} labelsOwnNode={false} />
      {Panel !== undefined && (
        <div class="scene-panel">
          <ClusterPhaseIndicator phase={isRunning ? undefined : phase} />
          <Panel facts={scene.facts} />
        </div>
      )}
      {selection.inspected.value !== null && <Inspector />}
      {children !== undefined && <div class="scene-footer">{children}</div>}
    </div>
  );
}

/**
 * Returns whether this page is still waiting for a running voter's trace, as when it opens during a lesson.
 */
function useIsCatchingUp(): boolean {
  const { cluster, viewStore } = useStores();
  const { voters } = cluster.status.value;
  const { nodes } = viewStore.now.value;
  return cluster.nodes.value.some((tab) => voters.includes(tab.id) && isNodeUp(tab) && !nodes.has(tab.id));
}

function CompactDeliveries() {
  return <DeliveriesPanel run={useDisplayedRun()} isCompact />;
}

/** Names the nodes that are known to be Byzantine. Renders nothing if there are none. */
function ByzantineNodeNames() {
  const names = useDisplayedRun().members.flatMap(({ name, byzantineStrategies }) =>
    byzantineStrategies === null ? [] : name,
  );
  if (names.length === 0) return null;
  return <small class="scene-byzantine">{playerText.value.byzantine(names.join(', '))}</small>;
}
