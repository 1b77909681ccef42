import { expect, test } from 'vitest';
import { type Moment, withMoment } from './moments.js';

const crash = (node: string, seenMs: number): Moment => ({
  kind: 'crashed',
  nodes: [node],
  leader: node === 'n2' ? node : null,
  atMs: seenMs / 20,
  seenMs,
});
const told = (...crashes: readonly Moment[]): unknown =>
  crashes
    .reduce<readonly Moment[]>(withMoment, [])
    .map((each) => each.kind === 'crashed' && [each.nodes.join(' '), each.leader]);

test('merges simultaneous crashes into one event regardless of the order in which they are reported', () => {
  const all = [['n1 n2 n3', 'n2']];
  expect(told(crash('n1', 0), crash('n2', 100), crash('n3', 150))).toEqual(all);
  expect(told(crash('n3', 0), crash('n2', 20), crash('n1', 90))).toEqual(all);
  expect(told(crash('n3', 0), crash('n1', 5_000))).toEqual([
    ['n3', null],
    ['n1', null],
  ]);
});
