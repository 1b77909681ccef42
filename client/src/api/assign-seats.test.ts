import { expect, test } from 'vitest';
import { completeSeating } from './assign-seats.js';

const listStudents = (count: number): string[] => Array.from({ length: count }, (_, i) => `student ${i}`);
const deal = (count: number, size: number) =>
  completeSeating({ size, groups: [] }, listStudents(count)).map(({ members }) => members);

test.each([
  [8, 4, [4, 4]],
  [9, 4, [5, 4]],
  [7, 4, [4, 3]],
  [11, 4, [6, 5]],
  [7, 6, [4, 3]],
  [2, 4, [2]],
])('deals %d students in groups of %d as %j', (count, size, sizes) => {
  expect(deal(count, size).map(({ length }) => length)).toEqual(sizes);
});

test('gives every student of any class a place in a group of three to six', () => {
  for (const size of [3, 4, 5, 6])
    for (let count = 3; count < 128; count += 1) {
      const groups = deal(count, size);
      expect(groups.flat().sort()).toEqual(listStudents(count).sort());
      expect(groups.filter(({ length }) => length < 3 || length > 6)).toEqual([]);
    }
});

test('moves neither an absent student nor one who sits alone', () => {
  const groups = ['abc', 'defx', 'g'].map((members, i) => ({ number: i + 1, members: [...members] }));
  const seated = completeSeating({ size: 4, groups }, [...'abcdefgh']);
  expect(seated.map(({ members }) => members.join(''))).toEqual(['abc', 'defx', 'gh']);
});
