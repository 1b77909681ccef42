import { isHappening, type TraceEvent } from '@quorate/shared/trace';

/** Counts of the trace events that one incarnation of a node emitted and that this tab received. */
type Tally = {
  /** The number of events that the node emitted, including those that were dropped. */
  readonly happened: number;
  readonly got: number;
  /**
   * The number of reports (events that can prove an invariant violation) that the node emitted, according to
   * their serial numbers.
   */
  readonly reports: number;
  readonly reportsGot: number;
  /** The number of reports that the node itself declared lost. */
  readonly reportsLost: number;
};

/** Trace event counts, keyed by node and incarnation. */
export type Tallies = ReadonlyMap<string, Tally>;

export type NotShown = { readonly events: number; readonly reports: number };

/** Maximum number of incarnations that are counted separately. Older ones are merged into one count. */
const talliesMax = 128;
const together = '';
const nothing: Tally = { happened: 0, got: 0, reports: 0, reportsGot: 0, reportsLost: 0 };

/** Adds one event to the counts in place. Late events and events of earlier incarnations are counted too. */
export function count(tallies: Map<string, Tally>, event: TraceEvent): void {
  const key = `${event.node} ${event.life}`;
  const known = tallies.get(key) ?? nothing;
  tallies.set(key, {
    happened: Math.max(known.happened, event.count),
    got: known.got + (isHappening(event) ? 1 : 0),
    reports: Math.max(known.reports, event.report ?? 0),
    reportsGot: known.reportsGot + (event.report === undefined ? 0 : 1),
    reportsLost: known.reportsLost + (event.type === 'gap' ? event.reports : 0),
  });
  if (tallies.size <= talliesMax) return;
  const oldest = [...tallies].find(([name]) => name !== together);
  if (oldest === undefined) return;
  tallies.delete(oldest[0]);
  tallies.set(together, sumOf(tallies.get(together) ?? nothing, oldest[1]));
}

/**
 * Returns how many trace events never reached this tab, and how many of those were reports that could prove
 * an invariant violation.
 */
export function notShown(tallies: Tallies): NotShown {
  let events = 0;
  let reports = 0;
  for (const tally of tallies.values()) {
    events += Math.max(0, tally.happened - tally.got);
    reports += Math.max(0, tally.reports - tally.reportsGot) + tally.reportsLost;
  }
  return { events, reports };
}

function sumOf(a: Tally, b: Tally): Tally {
  return {
    happened: a.happened + b.happened,
    got: a.got + b.got,
    reports: a.reports + b.reports,
    reportsGot: a.reportsGot + b.reportsGot,
    reportsLost: a.reportsLost + b.reportsLost,
  };
}
