import type { SafetyReport } from '../../../api/types.js';
import { getSafetyReportAtTime } from '../../../model/view-state/safety-at-time.js';
import type { Stores } from '../../../stores/index.js';

/** Returns the status of the invariants as of the displayed time. */
export function getDisplayedSafetyReport({ viewStore }: Stores<'viewStore'>): SafetyReport | null {
  const safety = viewStore.safety.value;
  const past = viewStore.past.shown.value;
  if (safety === null || past === null) return safety;
  return getSafetyReportAtTime(safety, past.view.clock, past.localMs);
}
