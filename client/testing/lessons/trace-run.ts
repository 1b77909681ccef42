import { type Cluster, withoutControl } from '../../src/cluster/cluster.js';
import { applyEventsToViewState } from '../../src/cluster/state/view-state/reduce.js';
import { emptyViewState } from '../../src/cluster/state/view-state/state.js';
import { TracedRun, type TracedScene } from '../../src/figure/traced-run.js';
import { getProtocolView } from '../../src/protocols/registry.js';

/** Returns the snapshot from which a page would draw a figure now, given these events. */
export function traceRun(cluster: Cluster, events = cluster.trace(), scene?: TracedScene): TracedRun {
  const { run, protocol } = cluster.readStatus();
  const batch = { run, events, nowMs: cluster.nowMs(), hasSharedClock: true };
  const view = applyEventsToViewState(getProtocolView(protocol ?? 'raft').trace, emptyViewState(run), batch);
  const nameOf = (node: string) => cluster.nodes.value.find(({ id }) => id === node)?.name ?? node;
  return new TracedRun({ ...withoutControl(cluster), trace: () => events }, view, nameOf, scene);
}
