import { isTraceEvent, type RecordedRun } from '../../cluster/recordings/recorded-run.js';
import { createDisplayClock, localToClusterTime } from '../../cluster/state/view-state/clock.js';
import { TraceRecording } from '../../cluster/state/view-state/recording.js';
import { applyEventsToViewState } from '../../cluster/state/view-state/reduce.js';
import { emptyViewState } from '../../cluster/state/view-state/state.js';
import { getProtocolView } from '../../protocols/registry.js';
import type { Stores } from '../stores/index.js';
import type { FinishedRun } from '../stores/time-travel.js';
import type { ViewStore } from '../stores/view-store.js';

/** Reduces a recording's events to the view state that the screens draw. */
export function buildFinishedRun(source: RecordedRun): FinishedRun {
  const { run, protocol, events } = source;
  const rules = getProtocolView(protocol).trace;
  const localMs = events.at(-1)?.wallMs ?? 0;
  // Reconstructing the clock needs only the first event and the changes of speed.
  const clockEvents = events
    .filter(isTraceEvent)
    .filter(({ type }, i) => i === 0 || type === 'speed' || type === 'keyframe');
  const { clock } = applyEventsToViewState(rules, emptyViewState(run), {
    run,
    events: clockEvents,
    nowMs: localMs,
    clock: createDisplayClock(),
  });
  const recording = new TraceRecording(
    rules,
    run,
    events.map((each) => ({
      localMs: each.wallMs,
      what: isTraceEvent(each) ? { event: each } : { node: each.node, isGone: each.type === 'gone' },
    })),
  );
  return {
    source,
    view: recording.viewAt(clock, localMs),
    endMs: localToClusterTime(clock, localMs),
    recording,
  };
}

/** The span of cluster time that a slow-motion replay covers. It is enough for an election or a commit. */
const replaySpanMs = 300;
const replayDurationMs = 12_000;

/** Shows the time of the recorded failure with the events that led to it, or else the end of the run. */
export function showFailure({
  viewStore,
  navigation,
  timeline,
}: Stores<'viewStore' | 'navigation' | 'timeline'>): void {
  const failureMs = findFailureTime(viewStore);
  timeline.showTime(failureMs ?? viewStore.liveMs());
  if (failureMs !== null) navigation.panel.value = 'messages';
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
