import { expect, test } from 'vitest';
import { machine } from '../example-machine.js';
import { summariseSamples } from '../statistics.js';
import { formatComparisonJson, formatComparisonReport, type SystemComparison } from './report.js';
import type { WriteBenchmarkResult } from './writes.js';

const figuresOf = (name: string, ms: number, perSecond: number, elections = 0): WriteBenchmarkResult => ({
  name,
  latency: summariseSamples([ms]),
  perSecond,
  elections,
});

const figures: SystemComparison = {
  machine,
  tabs: 5,
  size: 'full',
  bare: figuresOf('bare loop', 2, 10_000),
  pairs: [{ ours: figuresOf('Raft', 6, 1_000, 2), peer: figuresOf('etcd 3', 3, 4_000) }],
};

test('the report shows each system’s results as ratios to those of its reference system', () => {
  const cells = formatComparisonReport(figures)
    .split('\n')
    .slice(-3)
    .map((line) => line.split(/ {2,}/));
  expect(cells).toEqual([
    [
      ...['Raft, 2 elections', '6.0 ms', '2.00', '3.00'],
      ...['6.0 ms', '2.00', '3.00'],
      ...['1,000/s', '0.25', '0.10'],
    ],
    ['etcd 3', '3.0 ms', '1.50', '3.0 ms', '1.50', '4,000/s', '0.40'],
    ['bare loop', '2.0 ms', '2.0 ms', '10,000/s'],
  ]);
});

test('the JSON output includes the latency and throughput ratios for each pair of compared systems', () => {
  expect(JSON.parse(formatComparisonJson(figures))).toMatchObject({
    tabs: 5,
    pairs: [
      {
        ours: { name: 'Raft', perSecond: 1_000 },
        ratios: { peer: { p50: 2, p95: 2, perSecond: 0.25 }, bare: { p50: 3, p95: 3, perSecond: 0.1 } },
      },
    ],
  });
});
