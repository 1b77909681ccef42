import { expect, test } from 'vitest';
import { breakPbft as lab } from '../../course/pbft/break-pbft/lab.js';
import { completeStep, findOutcome, initialProgress, startAttempt } from './progress.js';

test('a lost replay has its own result, and leaves the round solved', () => {
  const solved = completeStep(lab, { ...initialProgress, round: 4 }, { verdict: 'violated' });
  const lost = completeStep(lab, startAttempt(lab, solved, ['a', 'b', 'c', 'd']), { verdict: 'held' });
  expect(findOutcome(lab, lost)).toMatchObject({ verdict: 'held', isSolved: false });
  expect(findOutcome(lab, lost, 4)).toMatchObject({ verdict: 'violated', isSolved: true });
});
