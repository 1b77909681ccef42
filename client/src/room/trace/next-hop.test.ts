import { expect, test } from 'vitest';
import { findNextHop } from './next-hop.js';

const links: { readonly [node: string]: readonly string[] } = {
  a: ['self', 'c'],
  b: ['self', 'd'],
  c: ['a', 'd'],
  d: ['b', 'c', 'e'],
  e: ['d'],
  alone: [],
};
const way = (node: string) => findNextHop(node, new Set(['a', 'b']), (other) => links[other] ?? []);

test('the next hop is the destination itself if it is a neighbour, and otherwise the neighbour closest to it', () => {
  expect(['a', 'c', 'd', 'e'].map(way)).toEqual(['a', 'a', 'b', 'b']);
  expect(way('alone')).toBeNull();
});
