import { expect, test } from 'vitest';
import { collectRuns } from './collect.js';

test.each([
  { name: 'repeats a failed run', outcomes: [1, null, 2, 3], kept: [1, 2], isComplete: true },
  {
    name: 'keeps its results when it gives up',
    outcomes: [1, null, null, null, 2],
    kept: [1],
    isComplete: false,
  },
])('$name', async ({ outcomes, kept, isComplete }) => {
  const results: number[] = [];
  const measure = async (): Promise<number> => outcomes.shift() ?? Promise.reject('the session was closed');
  expect(await collectRuns('peers', 2, measure, (result) => results.push(result))).toBe(isComplete);
  expect(results).toEqual(kept);
});
