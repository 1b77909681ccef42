import type { Screen } from '../screen.js';

/** Returns whether the run is paused so that the class can be asked. Explanations are withheld then, because they would give the answer away. */
export function isQuestionPending({ app }: Screen): boolean {
  const { paused, stoppedAt } = app.status.value;
  return paused && stoppedAt === 'question' && app.lab === null;
}
