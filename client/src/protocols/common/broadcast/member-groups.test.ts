import { expect, it } from 'vitest';
import type { NodeAppearance } from '../../../model/layout/node-appearance.js';
import { groupMembers } from './member-groups.js';

/**
 * Creates one member per character of `keys`, and groups them by that character. The first member has
 * crashed. Returns the member indexes of each group.
 */
function group(keys: string): readonly (readonly number[])[] {
  const members = [...keys].map((key, index) => {
    const look: NodeAppearance = index === 0 ? 'crashed' : 'running';
    return { key, index, look };
  });
  return groupMembers(members, ({ key }) => key).map((each) => each.map(({ index }) => index));
}

it('puts each member of a small cluster in its own group', () => {
  expect(group('aaaaa')).toEqual([[0], [1], [2], [3], [4]]);
});

it('groups the running members of a larger cluster by key', () => {
  expect(group('ababab')).toEqual([[0], [1, 3, 5], [2, 4]]);
});
