import { expect, test } from 'vitest';
import { breakPbft as lab } from '../../course/pbft/break-pbft/lab.js';
import { completeGoal, findNextUnsolved, findOutcome, initialProgress, startAttempt } from './progress.js';

test('a lost replay has its own result, and leaves the round solved', () => {
  const solved = completeGoal(lab, { ...initialProgress, round: 4 }, { verdict: 'violated' });
  const lost = completeGoal(lab, startAttempt(lab, solved, ['a', 'b', 'c', 'd']), { verdict: 'held' });
  expect(findOutcome(lab, lost)).toMatchObject({ verdict: 'held', isSolved: false });
  expect(findOutcome(lab, lost, 4)).toMatchObject({ verdict: 'violated', isSolved: true });
});

test('skipping passes over the solved rounds, but not over a lost one', () => {
  const solve = (progress: typeof initialProgress, round: number) =>
    completeGoal(
      lab,
      { ...progress, round },
      { verdict: Object.keys(lab.rounds[round - 1]?.verdicts ?? {})[0] ?? '' },
    );
  const solved = [1, 2, 3, 5].reduce(solve, initialProgress);
  const lost = completeGoal(lab, { ...solved, round: 4 }, { verdict: 'held' });
  expect(findNextUnsolved(lab, { ...lost, round: 1 })).toBe(4);
  expect(findNextUnsolved(lab, lost)).toBe(6);
});
