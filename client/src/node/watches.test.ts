import { expect, test } from 'vitest';
import { type Told, Watches } from './watches.js';

const fired = (watch: number, index: number) => ({ kind: 'fired', watch, index }) as const;

function listener(): { readonly heard: (number | null)[]; readonly told: Told } {
  const heard: (number | null)[] = [];
  return { heard, told: (index) => heard.push(index) };
}

test('fires a watch once, for its own run only, whether the event arrives before or after registration', () => {
  const watches = new Watches();
  const [early, late] = [listener(), listener()];
  watches.take('run', fired(1, 5));
  watches.take('other', fired(2, 6));
  watches.add('run', 1, early.told);
  watches.add('run', 2, late.told);
  expect([early.heard, late.heard]).toEqual([[5], []]);
  for (const index of [7, 8]) watches.take('run', fired(2, index));
  watches.lose('run');
  expect([early.heard, late.heard]).toEqual([[5], [7]]);
});

test('reports a watch as lost when its session expires, its run ends or the node crashes', () => {
  const watches = new Watches();
  const all = ['a', 'b', 'c'].map((run) => {
    const { heard, told } = listener();
    watches.add(run, 1, told);
    return heard;
  });
  watches.take('a', { kind: 'session-expired' });
  expect(all).toEqual([[null], [], []]);
  watches.lose('b');
  watches.loseAll();
  expect(all).toEqual([[null], [null], [null]]);
});
