import { effect } from '@preact/signals';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { ViewState } from '../../cluster/state/view-state/state.js';
import type { Figure } from '../../figure/figure.js';
import { TracedRun, type TracedScene } from '../../figure/traced-run.js';
import type { Stores } from '../../workbench/stores/index.js';
import { setUpSpeed } from '../stage/start.js';

/** Minimum time between two snapshots of a source, in real ms. CSS animates the messages in between. */
const snapshotIntervalMs = 60;

/** A cluster, and the figure to draw of it. */
export type FigureSource = {
  readonly stores: Stores;
  /** Changes whenever `draw` does. */
  readonly key: string;
  /** Whether a script is driving the cluster. */
  readonly isRunning: boolean;
  /** The latest step. */
  readonly scene?: TracedScene;
  draw(run: TracedRun): Figure | null;
};

/** A figure at one instant. */
export type ShownFigure = Pick<FigureSource, 'isRunning' | 'draw'> & {
  readonly run: TracedRun;
  /** The cluster that keeps running after that instant. A recorded frame has none. */
  readonly stores?: Stores;
  /** The warning to display if a rule is switched off. */
  readonly warning?: string | undefined;
};

export type Snapshot = FigureSource & { readonly run: TracedRun };

/**
 * Returns the latest snapshot of a source, or the given snapshot. The previous one stays while `source` is null or
 * is setting up a run.
 *
 * Snapshots are taken only in animation frames, because reading the trace would make a hidden tab fetch it.
 */
export function useSnapshot(source: FigureSource | Snapshot | null): Snapshot | null {
  const [snapshot, setSnapshot] = useState<Snapshot | null>(null);
  const fixed = source !== null && 'run' in source ? source : null;
  useLayoutEffect(() => {
    if (fixed !== null) return setSnapshot(fixed);
    return source === null
      ? undefined
      : takeSnapshots(source, snapshot?.stores === source.stores, setSnapshot);
  }, [fixed, source?.stores, source?.key, source?.isRunning]);
  return snapshot;
}

/** Calls `onSnapshot` whenever the figure may have changed. Returns a function that stops doing so. */
function takeSnapshots(
  source: FigureSource,
  showsCluster: boolean,
  onSnapshot: (snapshot: Snapshot) => void,
): () => void {
  const { cluster, viewStore, roster } = source.stores;
  let drawn: ViewState | null = null;
  let dueMs = 0;
  // A picture of another cluster, such as an earlier step's, is replaced as soon as there is a run.
  let mayKeep = showsCluster;
  const stopWatching = effect(() => {
    void [cluster.nodes.value, cluster.status.value, cluster.faults.value, cluster.byzantineNodes.value];
    drawn = null;
    viewStore.requestRedraw();
  });
  const stopDrawing = viewStore.onFrame((view) => {
    const { run, speed } = cluster.status.peek();
    const isSlowMotion = speed > setUpSpeed && speed < 1;
    const isSettingUp = run !== view.run || view.nodes.size === 0 || (mayKeep && !isSlowMotion);
    if (source.isRunning ? isSettingUp : view === drawn) return;
    if (performance.now() < dueMs) return viewStore.requestRedraw();
    dueMs = performance.now() + snapshotIntervalMs;
    drawn = view;
    mayKeep = true;
    onSnapshot({ ...source, run: new TracedRun(cluster, view, (node) => roster.nameOf(node), source.scene) });
  });
  return () => {
    stopWatching();
    stopDrawing();
  };
}
