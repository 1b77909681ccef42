import type { RunId } from '@quorate/protocols/core';
import { sumTraceEventWeights, type TraceEvent } from '@quorate/runtime/trace';
import type { TraceRules } from '../trace-rules.js';
import { applyEventsToViewState, type ViewStateEventBatch } from './reduce.js';
import { emptyViewState, type ViewState } from './state.js';
import { reduceWholeTrace } from './whole-trace.js';

/**
 * Maximum number of runs that are kept although the room does not list them. A node's events can arrive before
 * the room announces the run.
 */
export const maxUnannouncedRuns = 4;
/**
 * Maximum number of events buffered for a run whose protocol is not known yet. A large event counts as
 * several. The oldest are discarded first.
 */
const maxBacklogWeight = 10_000;

/** The view state of one run, and the batches that cannot be applied until the room announces its protocol. */
export type RunView = { readonly view: ViewState; readonly backlog: readonly ViewStateEventBatch[] };
export type RunViews = ReadonlyMap<RunId, RunView>;

/** A batch of trace events from any number of runs. */
export type MultiRunEventBatch = Required<Pick<ViewStateEventBatch, 'events' | 'nowMs' | 'down'>> &
  Pick<ViewStateEventBatch, 'hasSharedClock' | 'nodeClocks'> & {
    /** The only run to which `down` applies, if it does not apply to all. */
    readonly downRun?: RunId | null;
  };

/**
 * Applies each run's events to that run's view state. `activeRuns` has the rules of every run that the room has
 * announced. It is pure and returns the same map if nothing has changed.
 */
export function applyEventsToRunViews(
  activeRuns: ReadonlyMap<RunId, TraceRules>,
  before: RunViews,
  { events, downRun, ...input }: MultiRunEventBatch,
): RunViews {
  const eventsByRun = byRun(events);
  const active = [...activeRuns.keys()];
  const ids = evictUnlistedRuns([...new Set([...before.keys(), ...active, ...eventsByRun.keys()])], active);
  const after = new Map<RunId, RunView>();
  for (const run of ids) {
    const known = before.get(run) ?? { view: emptyViewState(run), backlog: [] };
    const down = downRun === undefined || run === downRun ? input.down : [...known.view.down];
    const batch = { ...input, run, down, events: eventsByRun.get(run) ?? [] };
    const rules = activeRuns.get(run);
    // A simulated cluster emits its whole past as the first batch.
    const isWholeTrace = input.hasSharedClock === true && !before.has(run);
    if (rules === undefined) after.set(run, postpone(known, batch));
    else if (isWholeTrace) after.set(run, { view: reduceWholeTrace(rules, batch), backlog: [] });
    else after.set(run, apply(rules, known, batch));
  }
  const isSame = after.size === before.size && ids.every((run) => after.get(run) === before.get(run));
  return isSame ? before : after;
}

function apply(rules: TraceRules, known: RunView, batch: ViewStateEventBatch): RunView {
  const view = [...known.backlog, batch].reduce(
    (state, next) => applyEventsToViewState(rules, state, next),
    known.view,
  );
  return view === known.view && known.backlog.length === 0 ? known : { view, backlog: [] };
}

function postpone(known: RunView, batch: ViewStateEventBatch): RunView {
  if (batch.events.length === 0) return known;
  const backlog = [...known.backlog, batch];
  let weight = backlog.reduce((sum, { events }) => sum + sumTraceEventWeights(events), 0);
  while (weight > maxBacklogWeight) weight -= sumTraceEventWeights(backlog.shift()?.events ?? []);
  return { ...known, backlog };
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
