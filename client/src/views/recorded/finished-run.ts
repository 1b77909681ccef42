import { isTold, type RecordedRun } from '../../recordings/index.js';
import { labAt, newClock } from '../model/clock.js';
import { Recording } from '../model/recording.js';
import { reduce } from '../model/reduce.js';
import { emptyView } from '../model/state.js';
import type { FinishedRun } from '../past.js';

/** Reduces a recording's events to the view state that the screens draw. */
export function finishedRunOf({ run, heard }: RecordedRun): FinishedRun {
  const localMs = heard.at(-1)?.wallMs ?? 0;
  // Reconstructing the clock needs only the first event and the changes of speed.
  const clockEvents = heard
    .filter(isTold)
    .filter(({ type }, i) => i === 0 || type === 'pace' || type === 'keyframe');
  const { clock } = reduce(emptyView(run), { run, events: clockEvents, nowMs: localMs, clock: newClock() });
  const of = new Recording(
    run,
    heard.map((each) => ({
      localMs: each.wallMs,
      what: isTold(each) ? { event: each } : { node: each.node, isGone: each.type === 'gone' },
    })),
  );
  return { view: of.viewAt(clock, localMs), endMs: labAt(clock, localMs), of };
}
