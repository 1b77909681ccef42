import * as v from 'valibot';
import { expect, it } from 'vitest';
import { admitCounterJump, CounterSchema, maxCounter, maxCounterJump, nextCounterValue } from './counter.js';

it('accepts only integer counters from 0 to the maximum', () => {
  for (const given of [0, 1, Date.UTC(2100), maxCounter])
    expect(v.is(CounterSchema, given), `${given}`).toBe(true);
  for (const given of [-1, 0.5, maxCounter + 1, Number.MAX_SAFE_INTEGER, Number.NaN, '1', null])
    expect(v.is(CounterSchema, given), `${given}`).toBe(false);
});

it('increments the highest known counter value and saturates at the maximum', () => {
  expect(nextCounterValue(3, 7)).toBe(8);
  expect(nextCounterValue(maxCounter, 7)).toBe(maxCounter);
  expect(v.is(CounterSchema, nextCounterValue(maxCounter))).toBe(true);
});

it('accepts a peer’s counter that is up to `maxJump` ahead, but not one at the maximum value', () => {
  const guard = { rejectedJumps: 0 };
  expect([3, 7, 7 + maxCounterJump].map((received) => admitCounterJump(guard, received, 7))).toEqual([
    true,
    true,
    true,
  ]);
  expect(admitCounterJump(guard, maxCounter, 7)).toBe(false);
});

it('accepts a peer’s counter that is three times `maxJump` ahead only on every third message', () => {
  const guard = { rejectedJumps: 0 };
  const admitted = Array.from({ length: 6 }, () => admitCounterJump(guard, 3 * maxCounterJump, 0));
  expect(admitted).toEqual([false, false, true, false, false, true]);
});
