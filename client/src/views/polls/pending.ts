import type { Screen } from '../screen.js';

/**
 * Returns whether the run is paused for a poll. Explanations are withheld then, because they would give the
 * answer away.
 */
export function isPollPending({ app }: Screen): boolean {
  const { paused, stoppedAt } = app.status.value;
  return paused && stoppedAt === 'poll' && app.playground === null;
}
