import { expect, test } from 'vitest';
import { maxMessagesAwaitingDiskWrite } from '../limits.js';
import { SendAfterWriteQueue } from './send-after-write-queue.js';

test('drops messages only to the receiver that has exceeded its share of the buffer', () => {
  const held = new SendAfterWriteQueue<{ readonly to: string; readonly after?: number }>();
  const flood = Array.from({ length: maxMessagesAwaitingDiskWrite }, () =>
    held.hold({ to: 'greedy', after: 1 }),
  );
  expect(flood.filter((what) => what === 'held')).toHaveLength(maxMessagesAwaitingDiskWrite / 2);
  expect(flood.at(-1)).toBe('lost');
  expect(held.hold({ to: 'other', after: 2 })).toBe('held');
  expect(held.hold({ to: 'other' })).toBe('due');
  expect(held.release(1)).toHaveLength(maxMessagesAwaitingDiskWrite / 2);
  expect(held.hold({ to: 'greedy', after: 2 })).toBe('held');
  expect(held.hold({ to: 'greedy', after: 1 })).toBe('due');
  expect(held.release(2)).toEqual([
    { to: 'other', after: 2 },
    { to: 'greedy', after: 2 },
  ]);
});

test('frees a receiver’s share of the buffer when its messages are sent or discarded', () => {
  const held = new SendAfterWriteQueue<{ readonly to: string; readonly after?: number }>();
  const quarter = maxMessagesAwaitingDiskWrite / 4;
  const hold = (count: number, after: number): number =>
    Array.from({ length: count }, () => held.hold({ to: 'greedy', after })).filter((what) => what === 'held')
      .length;
  expect([hold(quarter, 1), hold(quarter, 2)]).toEqual([quarter, quarter]);
  held.release(1);
  expect(hold(maxMessagesAwaitingDiskWrite, 3)).toBe(quarter);
  held.clear();
  expect(held.release(2)).toEqual([]);
  expect(hold(maxMessagesAwaitingDiskWrite, 3)).toBe(2 * quarter);
});
