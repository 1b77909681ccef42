import { expect, test } from 'vitest';
import { breakPbft as lab } from '../../course/pbft/break-pbft/lab.js';
import { completeGoal, findOutcome, initialProgress, startAttempt } from './progress.js';

test('a lost replay has its own result, and leaves the round solved', () => {
  const solved = completeGoal(lab, { ...initialProgress, round: 4 }, { verdict: 'violated' });
  const lost = completeGoal(lab, startAttempt(lab, solved, ['a', 'b', 'c', 'd']), { verdict: 'held' });
  expect(findOutcome(lab, lost)).toMatchObject({ verdict: 'held', isSolved: false });
  expect(findOutcome(lab, lost, 4)).toMatchObject({ verdict: 'violated', isSolved: true });
});
