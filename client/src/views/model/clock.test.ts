import { expect, test } from 'vitest';
import { labAt, localOf, newClock, startedAt, withPace } from './clock.js';

test('converts an early time correctly after hundreds of later pauses', () => {
  let clock = withPace(startedAt(newClock(), 0), 0, 1 / 20, false);
  const early = labAt(clock, 60_000);
  let nowMs = 120_000;
  for (let pauses = 0; pauses < 400; pauses += 1) {
    clock = withPace(clock, nowMs, 1 / 20, true);
    clock = withPace(clock, nowMs + 5_000, 1 / 20, false);
    nowMs += 10_000;
  }
  expect(localOf(clock, early)).toBeCloseTo(60_000);
  expect(labAt(clock, 60_000)).toBeCloseTo(early);
  expect(labAt(clock, nowMs)).toBeCloseTo((120_000 + 400 * 5_000) / 20);
});
