import { expect, test } from 'vitest';
import type { Moment } from './moments.js';
import { breathMs, placeOf, replayOf, timeOf } from './steps.js';
import { stretchesOf } from './stretches.js';

const at = (atMs: number): Moment => ({ kind: 'back', node: 'n1', atMs, seenMs: 0 });
const moments = [at(100), at(101), at(900)];

test('spaces timeline events evenly and places the present after the last event', () => {
  expect([100, 101, 900, 1_000].map((ms) => placeOf(moments, ms, 1_000))).toEqual([0, 1, 2, 3]);
  expect(placeOf(moments, 950, 1_000)).toBe(2.5);
  expect(placeOf(moments, 5, 1_000)).toBe(0);
  expect(timeOf(moments, 2, 1_000)).toBe(900 + breathMs);
  expect(timeOf(moments, 3, 1_000)).toBe(1_000);
  for (const place of [0.25, 1.5, 2.75])
    expect(placeOf(moments, timeOf(moments, place, 1_000), 1_000)).toBeCloseTo(place, 0);
});

test('replays the time since the previous event in 4 to 15 seconds', () => {
  expect(replayOf(moments, 2, 1)).toEqual({ fromMs: 101, toMs: 900 + breathMs, forMs: 4_000 });
  // At one twentieth of real speed, this interval originally took sixteen seconds.
  const slow = replayOf(moments, 2, 1 / 20);
  expect(slow?.toMs).toBe(900 + breathMs);
  expect(slow?.fromMs).toBe(525);
  expect(slow?.forMs).toBeCloseTo(15_000, -2);
  expect(replayOf(moments, 3, 1)).toBeNull();
});

test('shows two leaders until the old one steps down, and no leader after a crash', () => {
  const led = (reign: number, atMs: number, untilMs: number | null): Moment => ({
    kind: 'leads',
    node: `n${reign}`,
    reign,
    untilMs,
    atMs,
    seenMs: 0,
  });
  const line = [led(1, 100, 250), led(2, 200, 400), at(300), led(3, 500, null)];
  expect(stretchesOf(line, 600, 0, 4)).toEqual([
    { from: 0, to: 1, reigns: [1] },
    { from: 1, to: 1.5, reigns: [2, 1] },
    { from: 1.5, to: 2.5, reigns: [2] },
    { from: 2.5, to: 3, reigns: [] },
    { from: 3, to: 4, reigns: [3] },
  ]);
  expect(stretchesOf(line, 600, 2, 3).map(({ reigns }) => reigns)).toEqual([[2], []]);
});

test('shows the highest Paxos ballot on the timeline, even after its value is chosen', () => {
  const asks = (reign: number): Moment => ({ kind: 'asks', node: 'n1', reign, atMs: reign, seenMs: 0 });
  const chosen: Moment = { kind: 'chosen', node: 'n1', reign: 7, value: 'red', atMs: 9, seenMs: 0 };
  expect(stretchesOf([at(0), asks(2), asks(7), chosen], 600, 0, 4)).toEqual([
    { from: 0, to: 1, reigns: [] },
    { from: 1, to: 2, reigns: [2] },
    { from: 2, to: 4, reigns: [7] },
  ]);
});
