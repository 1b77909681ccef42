import { localToClusterTime } from '../../cluster/state/view-state/clock.js';
import type { Stores } from '../stores/index.js';
import { getTimeline } from '../stores/timeline.js';
import type { ViewStore } from '../stores/view-store.js';

/** The span of cluster time that a slow-motion replay covers. It is enough for an election or a commit. */
const replaySpanMs = 300;
const replayDurationMs = 12_000;

/** Shows the time of the recorded failure with the events that led to it, or else the end of the run. */
export function showFailure(stores: Stores): void {
  const { viewStore, navigation } = stores;
  const timeline = getTimeline(stores);
  const failureMs = findFailureTime(viewStore);
  timeline.showTime(failureMs ?? viewStore.liveMs());
  if (failureMs !== null) navigation.panel.value = 'events';
}

/** Replays the lead-up to the recorded failure in slow motion. */
export function replayFailure(viewStore: ViewStore): void {
  const failureMs = findFailureTime(viewStore);
  if (failureMs !== null)
    viewStore.past.replay(Math.max(0, failureMs - replaySpanMs), failureMs, replayDurationMs);
}

/** Returns the cluster time of the failure, or null if there is no failure at a specific time. */
function findFailureTime({ past }: ViewStore): number | null {
  const finished = past.finished.peek();
  const atMs = finished?.source.failure?.atMs ?? null;
  return finished === null || atMs === null ? null : localToClusterTime(finished.view.clock, atMs);
}
