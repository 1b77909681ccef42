import { expect, test } from 'vitest';
import { clusterTimeAt, localTimeOfClusterTime, newViewClock, startClock, withTimeScale } from './clock.js';

test('converts an early time correctly after hundreds of later pauses', () => {
  let clock = withTimeScale(startClock(newViewClock(), 0), 0, 1 / 20, false);
  const early = clusterTimeAt(clock, 60_000);
  let nowMs = 120_000;
  for (let pauses = 0; pauses < 400; pauses += 1) {
    clock = withTimeScale(clock, nowMs, 1 / 20, true);
    clock = withTimeScale(clock, nowMs + 5_000, 1 / 20, false);
    nowMs += 10_000;
  }
  expect(localTimeOfClusterTime(clock, early)).toBeCloseTo(60_000);
  expect(clusterTimeAt(clock, 60_000)).toBeCloseTo(early);
  expect(clusterTimeAt(clock, nowMs)).toBeCloseTo((120_000 + 400 * 5_000) / 20);
});
