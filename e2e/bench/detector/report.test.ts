import { expect, test } from 'vitest';
import type { DetectionResult, FailureDetectionTimes } from './failures.js';
import { computeEquivalentTimeoutMs, formatDetectorTable, type NetworkConditionResult } from './report.js';

const detection = (
  suspectedMs: number,
  lastMessageMs: number,
  more: Partial<FailureDetectionTimes> = {},
): FailureDetectionTimes => ({
  suspectedMs,
  lastMessageMs,
  linkEndedMs: null,
  trustedMs: null,
  ...more,
});
const figures = (...all: readonly FailureDetectionTimes[]): DetectionResult => ({
  detections: all,
  accusations: 0,
});

/**
 * Sample measurements. In their failure-free period, one node receives messages at 100 and 3,000 ms and
 * wrongly suspects the sender once in between.
 */
const condition: NetworkConditionResult = {
  name: 'two tabs',
  heartbeatMs: 500,
  closed: figures(detection(140, -200, { linkEndedMs: 30 })),
  killed: figures(detection(1_400, -100), detection(1_600, -300)),
  frozen: figures(detection(1_500, -50, { trustedMs: 90 })),
  quiet: {
    forMs: 60_000,
    seen: [
      [
        { atMs: 100, what: 'received', node: 'b' },
        { atMs: 2_000, what: 'suspected', node: 'b' },
        { atMs: 3_000, what: 'received', node: 'b' },
      ],
    ],
  },
};

test("the fixed timeout is chosen to match the real detector's mean detection time for a killed tab", () => {
  expect(computeEquivalentTimeoutMs(condition)).toBe(1_700);
});

test('the table has one row for the real failure detector and one for a fixed timeout applied to the same messages', () => {
  expect(formatDetectorTable([condition]).split('\n').slice(2)).toEqual([
    '| two tabs | phi and gossip | 140 / 140 | 1500 / 1600 | 3.0 | 1500 / 1500 | 90 / 90 | 0 | 1 | 1.0 | 60 |',
    '| two tabs | fixed, 1700 ms | 30 / 30 | 1500 / 1600 | 3.0 | 1650 / 1650 | - | - | 1 | 1.0 | 60 |',
  ]);
});

test('shows a dash for values that were not measured', () => {
  const row = formatDetectorTable([{ ...condition, closed: null, frozen: null }]).split('\n')[2];
  expect(row).toBe('| two tabs | phi and gossip | - | 1500 / 1600 | 3.0 | - | - | - | 1 | 1.0 | 60 |');
});
