import { expect, test } from 'vitest';
import { machine } from '../example-machine.js';
import { formatCostReport } from './report.js';

test('reports the CPU cost of the leader and the followers relative to messaging without a protocol', () => {
  const leader = { main: 10, workers: 20, others: 30 };
  const bare = { main: 5, workers: 5, others: 10 };
  const states = [
    {
      name: '1 visible',
      tabs: [leader, { main: 1, workers: 2, others: 3 }, { main: 3, workers: 4, others: 7 }],
      busy: 0.5,
      elections: 0,
    },
    { name: 'bare', tabs: [bare, bare, bare], busy: 1, elections: 0 },
  ];
  const lines = formatCostReport({ machine, states }).split('\n');
  expect(lines.slice(4, 6).map((line) => line.split(/ {2,}/))).toEqual([
    ['1 visible', 'leader', '10.0', '20.0', '30.0', '60.0', '3.00', '50 %'],
    ['', 'each follower', '2.0', '3.0', '5.0', '10.0', '0.50'],
  ]);
});
