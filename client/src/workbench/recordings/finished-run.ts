import { isTraceEvent, type RecordedRun } from '../../cluster/recordings/recorded-run.js';
import { createDisplayClock, localToClusterTime } from '../../cluster/state/view-state/clock.js';
import { TraceRecording } from '../../cluster/state/view-state/recording.js';
import { applyEventsToViewState } from '../../cluster/state/view-state/reduce.js';
import { emptyViewState } from '../../cluster/state/view-state/state.js';
import { getProtocolView } from '../../protocols/registry.js';
import type { FinishedRun } from '../stores/time-travel.js';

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
