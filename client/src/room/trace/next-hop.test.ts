import { expect, test } from 'vitest';
import { nextHopTo } from './next-hop.js';

const links: { readonly [node: string]: readonly string[] } = {
  a: ['self', 'c'],
  b: ['self', 'd'],
  c: ['a', 'd'],
  d: ['b', 'c', 'e'],
  e: ['d'],
  alone: [],
};
const way = (node: string) => nextHopTo(node, new Set(['a', 'b']), (other) => links[other] ?? []);

test('returns a neighbour itself, and the closest neighbour for any other tab', () => {
  expect(['a', 'c', 'd', 'e'].map(way)).toEqual(['a', 'a', 'b', 'b']);
  expect(way('alone')).toBeNull();
});
