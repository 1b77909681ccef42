import { expect, test } from 'vitest';
import { type DetectorBenchRow, formatDetectorTable } from './detector-table.js';

const none = { suspectedMs: [], trustedMs: [], accusations: 0 };
const row: DetectorBenchRow = {
  condition: '5 tabs',
  detector: 'phi',
  closed: { ...none, suspectedMs: [...Array.from({ length: 19 }, () => 100), 300] },
  killed: { ...none, suspectedMs: [1_000, Number.POSITIVE_INFINITY] },
  frozen: { ...none, trustedMs: [5, 15], accusations: 2 },
  falsePerHour: null,
  framesPerSecond: 16.04,
};

test('the table shows failure detection times as mean and 95th percentile', () => {
  expect(formatDetectorTable([row]).split('\n').at(-1)).toBe(
    '| 5 tabs | phi | 110 / 100 | 1000 / 1000, 1 of 2 never | 10 / 15 | 2.0 | - | 16.0 |',
  );
});
