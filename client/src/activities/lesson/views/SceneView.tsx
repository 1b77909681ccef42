import { useCallback, useLayoutEffect, useMemo } from 'preact/hooks';
import { withoutControl } from '../../../cluster/cluster.js';
import { FigureView } from '../../../figure/FigureView.js';
import { estimateWidth } from '../../../figure/shapes.js';
import { Sentence } from '../../../ui/Sentence.js';
import { formatNumber, stripMarkup } from '../../../ui/text/sentence.js';
import { Inspector } from '../../../workbench/inspector/Inspector.js';
import { StoresProvider, useStores } from '../../../workbench/stores/index.js';
import type { ExperimentSession } from '../experiment-session.js';
import { playerText } from '../text.js';
import type { Snapshot } from '../use-snapshot.js';
import './scene.css';

/** The width up to which a headline keeps its fixed row, in the units of a figure. A class plan's may be wider. */
const maxTitleWidth = 560;

type Props = {
  readonly headline: string | undefined;
  readonly snapshot: Snapshot | null;
  /** The step's experiment, if any. Its trial replaces the headline. */
  readonly experiment: ExperimentSession | null;
  /** A few words about the origin of the figure, such as "Simulated". */
  readonly note?: string | undefined;
  /** Whether the snapshot is of an earlier step. The inspector shows only the present, so it is unavailable. */
  readonly isPast?: boolean;
  /** Whether the figure is incomplete or out of date. */
  readonly isBusy?: boolean;
};

/** Shows a headline and a figure. The inspector is a sibling of their panel, so that it can cover the step's text. */
export function SceneView({ headline, snapshot, experiment, note, isPast = false, isBusy = false }: Props) {
  const page = useStores();
  const text = playerText.value;
  const { selection } = page;
  const { stores = page, warning } = snapshot ?? {};
  // An action in the inspector would make the lesson's text untrue.
  const observing = useMemo(() => ({ ...stores, cluster: withoutControl(stores.cluster) }), [stores]);
  useLayoutEffect(() => selection.clear(), [selection, stores, snapshot?.key]);
  const getFigure = useCallback(() => snapshot?.draw(snapshot.run) ?? null, [snapshot]);
  const outcome = experiment?.outcome;
  const title = experiment?.isPlaying === true ? text.running : (outcome?.headline ?? headline ?? '');
  const canInspect = !isPast && !page.navigation.isProjector;
  return (
    <StoresProvider stores={observing}>
      <div
        class={`panel scene ${warning === undefined ? '' : 'unsafe'}`}
        aria-busy={isBusy || snapshot === null}
        data-long-title={estimateWidth(stripMarkup(title)) > maxTitleWidth}
        data-running={snapshot?.isRunning}
      >
        <h2 class={`scene-title ${outcome?.isViolation === true ? 'violated' : ''}`} aria-live="polite">
          <Sentence text={title} />
        </h2>
        <FigureView
          getFigure={getFigure}
          label={text.figure}
          playback={stores.cluster.status}
          onSelect={canInspect ? (subject) => selection.inspect(subject) : undefined}
        />
        <p class="scene-status">
          {warning !== undefined && <strong class="scene-warning">{warning}</strong>}
          {warning === undefined && canInspect && <span class="scene-hint">{text.inspect}</span>}
          {note !== undefined && <strong>{note}</strong>}
          {snapshot !== null && (
            <span title={text.clusterTime}>t = {formatNumber(Math.max(0, snapshot.run.nowMs))} ms</span>
          )}
        </p>
      </div>
      {canInspect && selection.inspected.value !== null && <Inspector isDocked />}
    </StoresProvider>
  );
}
