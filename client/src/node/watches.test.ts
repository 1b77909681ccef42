import { expect, test } from 'vitest';
import { type WatchCallback, WatchRegistry } from './watches.js';

const fired = (watch: number, index: number) => ({ kind: 'fired', watch, index }) as const;

function listener(): { readonly received: (number | null)[]; readonly callback: WatchCallback } {
  const received: (number | null)[] = [];
  return { received, callback: (index) => received.push(index) };
}

test('a watch on the store fires once, even if the change is reported before its callback is registered', () => {
  const watches = new WatchRegistry();
  const [early, late] = [listener(), listener()];
  watches.handleNotice('run', fired(1, 5));
  watches.handleNotice('other', fired(2, 6));
  watches.add('run', 1, early.callback);
  watches.add('run', 2, late.callback);
  expect([early.received, late.received]).toEqual([[5], []]);
  for (const index of [7, 8]) watches.handleNotice('run', fired(2, index));
  watches.cancelRun('run');
  expect([early.received, late.received]).toEqual([[5], [7]]);
});

test("a watch is reported as lost when the client's session expires, the run ends or the node crashes", () => {
  const watches = new WatchRegistry();
  const all = ['a', 'b', 'c'].map((run) => {
    const { received, callback } = listener();
    watches.add(run, 1, callback);
    return received;
  });
  watches.handleNotice('a', { kind: 'session-expired' });
  expect(all).toEqual([[null], [], []]);
  watches.cancelRun('b');
  watches.cancelAll();
  expect(all).toEqual([[null], [null], [null]]);
});

test('buffers only the newest 1,024 notifications that have no callback', () => {
  const watches = new WatchRegistry();
  for (let watch = 0; watch <= 1_024; watch += 1) watches.handleNotice('run', fired(watch, watch));
  const { received, callback } = listener();
  for (const watch of [0, 1]) watches.add('run', watch, callback);
  expect(received).toEqual([1]);
});
