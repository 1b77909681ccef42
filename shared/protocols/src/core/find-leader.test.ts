import { expect, test } from 'vitest';
import { findLeader } from './observation.js';

function findAmong(...nodes: readonly (readonly [id: string, epoch: number, leader: string | null])[]) {
  return findLeader(nodes.map(([id, epoch, leader]) => [id, { epoch, leader }]));
}

test('finds the node that claims leadership in the highest epoch', () => {
  expect(findAmong(['a', 0, 'a'], ['b', 0, 'a'])).toBe('a');
  expect(findAmong(['a', 1, 'a'], ['b', 2, 'b'])).toBe('b');
  expect(findAmong(['b', 1, 'a'])).toBeNull();
  // The old leader in a minority does not know that the others have moved to a newer epoch.
  expect(findAmong(['a', 1, 'a'], ['b', 2, 'c'])).toBeNull();
});

test('identifies a new leader from its followers before its own report arrives', () => {
  expect(findAmong(['a', 1, 'c'], ['b', 2, 'a'])).toBe('a');
  // Here the node has reported that epoch itself and is not its leader.
  expect(findAmong(['a', 2, 'b'], ['b', 2, 'a'])).toBeNull();
});

test('a later term without a leader does not replace the leader', () => {
  expect(findAmong(['a', 1, 'a'], ['b', 5, null])).toBe('a');
});

test('a replica that only asks for the next view does not depose the primary', () => {
  const asking = { epoch: 1, leader: null, votesNeeded: 3 };
  expect(
    findLeader([
      ['a', { epoch: 0, leader: 'a' }],
      ['b', asking],
    ]),
  ).toBe('a');
});
