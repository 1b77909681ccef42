import type { Safety } from '../../api/types.js';
import { safetyBy } from '../model/safety-by.js';
import type { Screen } from '../screen.js';

/** Returns the status of the invariants as of the displayed time. */
export function safetyShown(screen: Screen): Safety | null {
  const safety = screen.safety.value;
  const past = screen.store.past.shown.value;
  if (safety === null || past === null) return safety;
  return safetyBy(safety, past.view.clock, past.localMs - behindMs(screen));
}

/**
 * Returns how far the playground's clock, which timestamps the results of `quorate`, is behind the page's
 * clock. Returns 0 elsewhere.
 */
export function behindMs({ app: { lab } }: Screen): number {
  return lab?.exercise === null ? lab.behindMs() : 0;
}
