import { formatResults } from '@quorate/shared/testing/results';
import { expect, test } from 'vitest';
import { tabulateTargets } from './report.js';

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
