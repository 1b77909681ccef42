import { expect, test } from 'vitest';
import { clusterToLocalTime, createDisplayClock, localToClusterTime } from './clock.js';
import { recordSpeedChange, startClock } from './reduce.js';

test('converts a time early in the run to cluster time correctly after hundreds of later pauses', () => {
  let clock = recordSpeedChange(startClock(createDisplayClock(), 0), 0, 1 / 20, false);
  const early = localToClusterTime(clock, 60_000);
  let nowMs = 120_000;
  for (let pauses = 0; pauses < 400; pauses += 1) {
    clock = recordSpeedChange(clock, nowMs, 1 / 20, true);
    clock = recordSpeedChange(clock, nowMs + 5_000, 1 / 20, false);
    nowMs += 10_000;
  }
  expect(clusterToLocalTime(clock, early)).toBeCloseTo(60_000);
  expect(localToClusterTime(clock, 60_000)).toBeCloseTo(early);
  expect(localToClusterTime(clock, nowMs)).toBeCloseTo((120_000 + 400 * 5_000) / 20);
});
