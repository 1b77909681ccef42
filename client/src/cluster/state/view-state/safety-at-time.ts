import type { InvariantVerdict } from '@quorate/checkers/traces';
import type { SafetyReport } from '../../../api/types.js';
import { type DisplayClock, eventToLocalTime } from './clock.js';

/** Tolerance for comparing event times, which are rounded to a fraction of a millisecond. */
const toleranceMs = 1;

/**
 * Returns the status of the invariants as of a time on this tab's clock. An invariant counts as violated from
 * the second of two conflicting trace events onwards.
 */
export function getSafetyReportAtTime(
  safety: SafetyReport,
  clock: DisplayClock,
  localMs: number,
): SafetyReport {
  return {
    ...safety,
    invariants: safety.invariants.map((invariant) => invariantAtTime(invariant, clock, localMs)),
  };
}

function invariantAtTime(
  invariant: InvariantVerdict,
  clock: DisplayClock,
  localMs: number,
): InvariantVerdict {
  if (invariant.verdict !== 'violated') return invariant;
  const violations = invariant.violations.filter(({ sides }) => {
    const then = sides.filter(
      ({ event }) => eventToLocalTime(clock, event.node, event.wallMs) <= localMs + toleranceMs,
    );
    return then.length >= Math.min(2, sides.length);
  });
  if (violations.length === invariant.violations.length) return invariant;
  return {
    ...invariant,
    violations,
    count: violations.length,
    verdict: violations.length > 0 ? 'violated' : 'holds',
  };
}
