import type { SafetyReport } from '../../api/types.js';
import { getSafetyReportAtTime } from '../../model/view-state/safety-at-time.js';
import type { Screen } from '../screen.js';

/** Returns the status of the invariants as of the displayed time. */
export function getDisplayedSafetyReport(screen: Screen): SafetyReport | null {
  const safety = screen.safety.value;
  const past = screen.store.past.shown.value;
  if (safety === null || past === null) return safety;
  return getSafetyReportAtTime(safety, past.view.clock, past.localMs - getSimulationLagBehindPageMs(screen));
}

/**
 * Returns how many ms the playground's simulated clock is behind the page's clock. Returns 0 outside the
 * playground.
 */
export function getSimulationLagBehindPageMs({ app: { playground } }: Screen): number {
  return playground?.challenge === null ? playground.behindMs() : 0;
}
