import type { RunId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { applyEventsToViewState, type ViewStateEventBatch } from './reduce.js';
import { emptyViewState, type ViewState } from './state.js';

/**
 * Maximum number of view states kept for runs that the room does not list. A node's events can arrive before
 * the room announces the run.
 */
export const maxUnannouncedRuns = 4;

/** The view state of each run, keyed by run id. */
export type ViewStatesByRun = ReadonlyMap<RunId, ViewState>;

/**
 * A batch of trace events from any number of runs. `activeRuns` lists the runs that the room has announced.
 */
export type MultiRunEventBatch = Required<Pick<ViewStateEventBatch, 'events' | 'nowMs' | 'down'>> &
  Pick<ViewStateEventBatch, 'hasSharedClock'> & { readonly activeRuns: readonly RunId[] };

/**
 * Applies each run's events to that run's view state. It is pure and returns the same map if nothing has
 * changed.
 */
export function applyEventsToRunViews(
  before: ViewStatesByRun,
  { activeRuns, events, ...input }: MultiRunEventBatch,
): ViewStatesByRun {
  const eventsByRun = byRun(events);
  const ids = evictUnlistedRuns(
    [...new Set([...before.keys(), ...activeRuns, ...eventsByRun.keys()])],
    activeRuns,
  );
  const after = new Map<RunId, ViewState>();
  for (const run of ids) {
    const view = before.get(run) ?? emptyViewState(run);
    after.set(run, applyEventsToViewState(view, { ...input, run, events: eventsByRun.get(run) ?? [] }));
  }
  const isSame = after.size === before.size && ids.every((run) => after.get(run) === before.get(run));
  return isSame ? before : after;
}

function byRun(events: readonly TraceEvent[]): ReadonlyMap<RunId, readonly TraceEvent[]> {
  const eventsByRun = new Map<RunId, TraceEvent[]>();
  for (const event of events) {
    const same = eventsByRun.get(event.run);
    if (same === undefined) eventsByRun.set(event.run, [event]);
    else same.push(event);
  }
  return eventsByRun;
}

/**
 * Returns `ids` with the oldest inactive runs removed, so that at most `maxUnannouncedRuns` inactive runs
 * remain.
 */
function evictUnlistedRuns(ids: readonly RunId[], activeRuns: readonly RunId[]): readonly RunId[] {
  const others = ids.filter((run) => !activeRuns.includes(run));
  const forgotten = new Set(others.slice(0, Math.max(0, others.length - maxUnannouncedRuns)));
  return ids.filter((run) => !forgotten.has(run));
}
