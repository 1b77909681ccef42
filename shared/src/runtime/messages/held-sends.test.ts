import { expect, test } from 'vitest';
import { maxHeldSends } from '../limits.js';
import { HeldSends } from './held-sends.js';

test('drops only the messages of the receiver that exceeds its share of the buffer', () => {
  const held = new HeldSends<{ readonly to: string; readonly after?: number }>();
  const flood = Array.from({ length: maxHeldSends }, () => held.hold({ to: 'greedy', after: 1 }));
  expect(flood.filter((what) => what === 'held')).toHaveLength(maxHeldSends / 2);
  expect(flood.at(-1)).toBe('lost');
  expect(held.hold({ to: 'other', after: 2 })).toBe('held');
  expect(held.hold({ to: 'other' })).toBe('due');
  expect(held.release(1)).toHaveLength(maxHeldSends / 2);
  expect(held.hold({ to: 'greedy', after: 2 })).toBe('held');
  expect(held.hold({ to: 'greedy', after: 1 })).toBe('due');
  expect(held.release(2)).toEqual([
    { to: 'other', after: 2 },
    { to: 'greedy', after: 2 },
  ]);
});

test("frees a receiver's share as its messages are released or cleared", () => {
  const held = new HeldSends<{ readonly to: string; readonly after?: number }>();
  const quarter = maxHeldSends / 4;
  const hold = (count: number, after: number): number =>
    Array.from({ length: count }, () => held.hold({ to: 'greedy', after })).filter((what) => what === 'held')
      .length;
  expect([hold(quarter, 1), hold(quarter, 2)]).toEqual([quarter, quarter]);
  held.release(1);
  expect(hold(maxHeldSends, 3)).toBe(quarter);
  held.clear();
  expect(held.release(2)).toEqual([]);
  expect(hold(maxHeldSends, 3)).toBe(2 * quarter);
});
