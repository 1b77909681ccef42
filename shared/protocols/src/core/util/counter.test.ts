import * as v from 'valibot';
import { expect, it } from 'vitest';
import {
  CounterSchema,
  maxCounter,
  maxCounterJump,
  mayAdoptPeerCounter,
  nextCounterValue,
} from './counter.js';

it('accepts only integer counters from 0 to the maximum', () => {
  for (const given of [0, 1, Date.UTC(2100), maxCounter])
    expect(v.is(CounterSchema, given), `${given}`).toBe(true);
  for (const given of [-1, 0.5, maxCounter + 1, Number.MAX_SAFE_INTEGER, Number.NaN, '1', null])
    expect(v.is(CounterSchema, given), `${given}`).toBe(false);
});

it('returns one more than the highest known counter value, capped at the maximum', () => {
  expect(nextCounterValue(3, 7)).toBe(8);
  expect(nextCounterValue(maxCounter, 7)).toBe(maxCounter);
  expect(v.is(CounterSchema, nextCounterValue(maxCounter))).toBe(true);
});

it('accepts a peer’s counter that is ahead by at most the allowed jump', () => {
  const guard = { rejectedJumps: 0 };
  expect([3, 7, 7 + maxCounterJump].map((received) => mayAdoptPeerCounter(guard, received, 7))).toEqual([
    true,
    true,
    true,
  ]);
  expect(mayAdoptPeerCounter(guard, maxCounter, 7)).toBe(false);
});

it('accepts a peer’s counter that is three allowed jumps ahead only on the third attempt', () => {
  const guard = { rejectedJumps: 0 };
  const admitted = Array.from({ length: 6 }, () => mayAdoptPeerCounter(guard, 3 * maxCounterJump, 0));
  expect(admitted).toEqual([false, false, true, false, false, true]);
});
