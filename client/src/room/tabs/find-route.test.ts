import { expect, test } from 'vitest';
import { findRoute } from './find-route.js';

const links: { readonly [node: string]: readonly string[] } = {
  a: ['self', 'c'],
  b: ['self', 'd'],
  c: ['a', 'd'],
  d: ['b', 'c', 'e'],
  e: ['d'],
  alone: [],
};
const way = (node: string) => findRoute(node, new Set(['a', 'b']), (other) => links[other] ?? []);

test('a route starts at the neighbour that is closest to the destination', () => {
  expect(['a', 'c', 'd', 'e'].map(way)).toEqual([['a'], ['a', 'c'], ['b', 'd'], ['b', 'd', 'e']]);
  expect(way('alone')).toBeNull();
});
