import type { Screen } from '../../screens/screen.js';

/**
 * Returns whether the cluster is paused for a classroom poll. The UI then hides its explanations, because
 * they would give the answer away.
 */
export function isPollPending({ app }: Screen): boolean {
  const { paused, stoppedAt } = app.status.value;
  return paused && stoppedAt === 'poll' && app.playground === null;
}
