import type { SafetyReport } from '../../api/types.js';
import { safetyAtTime } from '../model/safety-at-time.js';
import type { Screen } from '../screen.js';

/** Returns the status of the invariants as of the displayed time. */
export function displayedSafety(screen: Screen): SafetyReport | null {
  const safety = screen.safety.value;
  const past = screen.store.past.shown.value;
  if (safety === null || past === null) return safety;
  return safetyAtTime(safety, past.view.clock, past.localMs - simulationLagMs(screen));
}

/**
 * Returns how far the playground's clock, which timestamps the results of `quorate`, is behind the page's
 * clock. Returns 0 elsewhere.
 */
export function simulationLagMs({ app: { playground } }: Screen): number {
  return playground?.challenge === null ? playground.behindMs() : 0;
}
