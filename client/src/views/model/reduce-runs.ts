import type { RunId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { reduce, type ViewInput } from './reduce.js';
import { emptyView, type ViewState } from './state.js';

/**
 * Maximum number of view states kept for runs that the room does not list. A node's events can arrive before
 * the room announces the run.
 */
export const othersMax = 4;

/** The view state of each run, keyed by run id. */
export type RunViews = ReadonlyMap<RunId, ViewState>;

/**
 * A batch of trace events from any number of runs. `activeRuns` lists the runs that the room has announced.
 */
export type RunsInput = Required<Pick<ViewInput, 'events' | 'nowMs' | 'down'>> &
  Pick<ViewInput, 'isOneClock'> & { readonly on: readonly RunId[] };

/**
 * Applies each run's events to that run's view state. It is pure and returns the same map if nothing has
 * changed.
 */
export function reduceRuns(before: RunViews, { on, events, ...input }: RunsInput): RunViews {
  const told = byRun(events);
  const ids = forgetOthers([...new Set([...before.keys(), ...on, ...told.keys()])], on);
  const after = new Map<RunId, ViewState>();
  for (const run of ids) {
    const view = before.get(run) ?? emptyView(run);
    after.set(run, reduce(view, { ...input, run, events: told.get(run) ?? [] }));
  }
  const isSame = after.size === before.size && ids.every((run) => after.get(run) === before.get(run));
  return isSame ? before : after;
}

function byRun(events: readonly TraceEvent[]): ReadonlyMap<RunId, readonly TraceEvent[]> {
  const told = new Map<RunId, TraceEvent[]>();
  for (const event of events) {
    const same = told.get(event.run);
    if (same === undefined) told.set(event.run, [event]);
    else same.push(event);
  }
  return told;
}

/** Returns the run ids without the oldest unlisted runs that exceed `maxUnlistedRuns`. */
function forgetOthers(ids: readonly RunId[], on: readonly RunId[]): readonly RunId[] {
  const others = ids.filter((run) => !on.includes(run));
  const forgotten = new Set(others.slice(0, Math.max(0, others.length - othersMax)));
  return ids.filter((run) => !forgotten.has(run));
}
