import { formatResults } from '@quorate/simulator/cli/output.js';
import { expect, onTestFinished, test, vi } from 'vitest';
import { collectRuns, tabulateTargets } from './samples.js';

test.each([
  { name: 'repeats a failed run', outcomes: [1, null, 2, 3], kept: [1, 2], isComplete: true },
  {
    name: 'keeps its results when it gives up',
    outcomes: [1, null, null, null, 2],
    kept: [1],
    isComplete: false,
  },
])('$name', async ({ outcomes, kept, isComplete }) => {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => stderr.mockRestore());
  const results: number[] = [];
  const measure = async (): Promise<number> => outcomes.shift() ?? Promise.reject('the session was closed');
  expect(await collectRuns('peers', 2, measure, (result) => results.push(result))).toBe(isComplete);
  expect(results).toEqual(kept);
  expect(stderr).toHaveBeenCalledWith('peers failed: the session was closed\n');
});

test('compares the median of the ratios, and not the ratio of the medians, with each target', () => {
  const runs = [
    { value: 1, reference: 2 },
    { value: 6, reference: 12 },
    { value: 9, reference: 3 },
  ];
  const samples = runs.flatMap((run) => [
    { ...run, name: 'latency', atMost: 1 },
    { ...run, name: 'throughput', atLeast: 1 },
  ]);
  expect(formatResults(tabulateTargets(samples, 'full')).split('\n').slice(2)).toEqual([
    '| latency | 6 / 3 | 0.50 | 3 (full) | at most 1 | met |',
    '| throughput | 6 / 3 | 0.50 | 3 (full) | at least 1 | **missed** |',
  ]);
});
