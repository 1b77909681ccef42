import * as v from 'valibot';
import { expect, it } from 'vitest';
import { admitJump, CounterSchema, maxCounter, maxJump, nextCounter } from './counter.js';

it('accepts only integer counters from 0 to the maximum', () => {
  for (const given of [0, 1, Date.UTC(2100), maxCounter])
    expect(v.is(CounterSchema, given), `${given}`).toBe(true);
  for (const given of [-1, 0.5, maxCounter + 1, Number.MAX_SAFE_INTEGER, Number.NaN, '1', null])
    expect(v.is(CounterSchema, given), `${given}`).toBe(false);
});

it('increments the highest known counter value and saturates at the maximum', () => {
  expect(nextCounter(3, 7)).toBe(8);
  expect(nextCounter(maxCounter, 7)).toBe(maxCounter);
  expect(v.is(CounterSchema, nextCounter(maxCounter))).toBe(true);
});

it('admits a jump of up to maxJump immediately, and rejects a jump to the maximum counter', () => {
  const guard = { rejectedJumps: 0 };
  expect([3, 7, 7 + maxJump].map((received) => admitJump(guard, received, 7))).toEqual([true, true, true]);
  expect(admitJump(guard, maxCounter, 7)).toBe(false);
});

it('admits a jump of three times maxJump on every third message', () => {
  const guard = { rejectedJumps: 0 };
  const admitted = Array.from({ length: 6 }, () => admitJump(guard, 3 * maxJump, 0));
  expect(admitted).toEqual([false, false, true, false, false, true]);
});
