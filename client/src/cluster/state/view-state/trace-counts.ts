import { isCountedTraceEvent, type TraceEvent } from '@quorate/runtime/trace';

/** Counts of the trace events that one incarnation of a node emitted and that this tab received. */
export type TraceCount = {
  /** The number of events that the node emitted, including those that were dropped. */
  readonly emitted: number;
  readonly received: number;
  /** How many of the node's emitted trace events are needed to check invariants. */
  readonly reports: number;
  readonly reportsReceived: number;
  /** How many trace events that are needed to check invariants were dropped by the node itself. */
  readonly reportsLost: number;
};

/** Trace event counts, keyed by node and incarnation. */
export type TraceCounts = ReadonlyMap<string, TraceCount>;

export type MissingEvents = { readonly events: number; readonly reports: number };

/** Maximum number of incarnations that are counted separately. Older ones are merged into one count. */
const maxIncarnations = 128;
const mergedKey = '';
const emptyCount: TraceCount = { emitted: 0, received: 0, reports: 0, reportsReceived: 0, reportsLost: 0 };

/** Adds one event to the counts in place. Late events and events of earlier incarnations are counted too. */
export function countTraceEvent(tallies: Map<string, TraceCount>, event: TraceEvent): void {
  const key = `${event.node} ${event.incarnation}`;
  const known = tallies.get(key) ?? emptyCount;
  tallies.set(key, {
    emitted: Math.max(known.emitted, event.count),
    received: known.received + (isCountedTraceEvent(event) ? 1 : 0),
    reports: Math.max(known.reports, event.report ?? 0),
    reportsReceived: known.reportsReceived + (event.report === undefined ? 0 : 1),
    reportsLost: known.reportsLost + (event.type === 'gap' ? event.reports : 0),
  });
  if (tallies.size <= maxIncarnations) return;
  const oldest = [...tallies].find(([name]) => name !== mergedKey);
  if (oldest === undefined) return;
  tallies.delete(oldest[0]);
  tallies.set(mergedKey, sumOf(tallies.get(mergedKey) ?? emptyCount, oldest[1]));
}

/**
 * Returns how many trace events never reached this tab, and how many of those were needed for invariant
 * checks.
 */
export function countMissingEvents(tallies: TraceCounts): MissingEvents {
  let events = 0;
  let reports = 0;
  for (const tally of tallies.values()) {
    events += Math.max(0, tally.emitted - tally.received);
    reports += Math.max(0, tally.reports - tally.reportsReceived) + tally.reportsLost;
  }
  return { events, reports };
}

function sumOf(a: TraceCount, b: TraceCount): TraceCount {
  return {
    emitted: a.emitted + b.emitted,
    received: a.received + b.received,
    reports: a.reports + b.reports,
    reportsReceived: a.reportsReceived + b.reportsReceived,
    reportsLost: a.reportsLost + b.reportsLost,
  };
}
