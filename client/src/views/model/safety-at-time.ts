import type { InvariantVerdict } from '@quorate/shared/check';
import type { SafetyReport } from '../../api/types.js';
import { localTimeOfEvent, type ViewClock } from './clock.js';

/** Tolerance for comparing event times, which are rounded to a fraction of a millisecond. */
const toleranceMs = 1;

/**
 * Returns the status of the invariants as of a time on this tab's clock. An invariant counts as violated once
 * two conflicting reports have occurred.
 */
export function safetyAtTime(safety: SafetyReport, clock: ViewClock, localMs: number): SafetyReport {
  return { ...safety, rules: safety.rules.map((invariant) => invariantAtTime(invariant, clock, localMs)) };
}

function invariantAtTime(invariant: InvariantVerdict, clock: ViewClock, localMs: number): InvariantVerdict {
  if (invariant.verdict !== 'broken') return invariant;
  const breaks = invariant.breaks.filter(({ sides }) => {
    const then = sides.filter(
      ({ event }) => localTimeOfEvent(clock, event.node, event.wallMs) <= localMs + toleranceMs,
    );
    return then.length > 1;
  });
  if (breaks.length === invariant.breaks.length) return invariant;
  return { ...invariant, breaks, count: breaks.length, verdict: breaks.length > 0 ? 'broken' : 'holds' };
}
