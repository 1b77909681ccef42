import type { RunId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { TraceRules } from '../trace-rules.js';
import { applyEventsToViewState, type ViewStateEventBatch } from './reduce.js';
import { emptyViewState, type ViewState } from './state.js';

/** Number of trace events between two cached view states. */
const cacheInterval = 2_000;
/**
 * Minimum age of an event before its view state is cached, in ms. A simulation may still change newer events.
 */
const settledAfterMs = 5_000;

/**
 * Caches the view state after the first `count` events of a trace, keyed by the last of those events.
 * Branches of a simulation share the event objects from before they diverged, so they also share cache
 * entries.
 */
const cachedViews = new WeakMap<TraceEvent, { readonly count: number; readonly view: ViewState }>();

/** The trace of a simulated run from its start, in chronological order. */
type WholeTrace = Pick<ViewStateEventBatch, 'events' | 'nowMs' | 'down'> & { readonly run: RunId };

/** Returns the view state at the end of a trace. It skips the events that an earlier call has reduced. */
export function reduceWholeTrace(rules: TraceRules, trace: WholeTrace): ViewState {
  const { run, nowMs } = trace;
  const events = trace.events.filter((event) => event.run === run);
  let reduced = { count: 0, view: emptyViewState(run) };
  for (let count = cacheInterval; ; count += cacheInterval) {
    const last = events[count - 1];
    if (last === undefined || last.wallMs > nowMs - settledAfterMs) break;
    const cached = cachedViews.get(last);
    if (cached?.count === count) reduced = cached;
    else {
      const { view } = reduced;
      const batch = {
        run,
        events: events.slice(reduced.count, count),
        nowMs: last.wallMs,
        clock: view.clock,
      };
      reduced = { count, view: applyEventsToViewState(rules, view, batch) };
      cachedViews.set(last, reduced);
    }
  }
  const rest = { ...trace, events: events.slice(reduced.count), hasSharedClock: true };
  return applyEventsToViewState(rules, reduced.view, rest);
}
