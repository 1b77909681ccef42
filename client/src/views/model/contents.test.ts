import { expect, test } from 'vitest';
import { apartAfter, apartAt, type Contents, firstApart, placesMax, withContents } from './contents.js';

const nodes = ['a', 'b', 'c', 'd'];
const held = (...digests: readonly string[]): Contents =>
  nodes.reduce<Contents>((all, node, i) => {
    const digest = digests[i];
    return digest === undefined ? all : withContents(all, node, [[7, digest]]);
  }, new Map());

test('reports the nodes whose digest differs from the majority and ignores nodes without a digest', () => {
  expect([...apartAt(held('x', 'x', 'y', 'x'), nodes, 7)]).toEqual(['c']);
  expect([...apartAt(held('y', 'x', 'x'), nodes, 7)]).toEqual(['a']);
  expect(apartAt(held('x', 'x', 'x', 'x'), nodes, 7).size).toBe(0);
  expect(apartAt(held('x', 'x', 'y', 'x'), nodes, 8).size).toBe(0);
});

test('breaks a tie between two equal groups in favour of the first node’s digest', () => {
  expect([...apartAt(held('x', 'y', 'y', 'x'), nodes, 7)]).toEqual(['b', 'c']);
});

test('keeps reporting a divergent store at later indexes until the node reports a new digest', () => {
  const all = held('x', 'x', 'y', 'x');
  expect([...apartAfter(all, nodes, 9)]).toEqual(['c']);
  const others = ['a', 'b'].reduce((so, node) => withContents(so, node, [[8, 'z']]), all);
  expect([...apartAfter(others, nodes, 8)]).toEqual(['c']);
  const later = nodes.reduce((so, node) => withContents(so, node, [[8, 'same']]), all);
  expect(apartAfter(later, nodes, 9).size).toBe(0);
  expect(apartAfter(all, nodes, 6).size).toBe(0);
});

test('finds the first divergent position regardless of the order of reports', () => {
  const later = withContents(held('x', 'x', 'y', 'x'), 'b', [[3, 'p']]);
  expect(firstApart(later, nodes)).toEqual({ place: 7, nodes: ['c'] });
  expect(firstApart(withContents(later, 'a', [[3, 'q']]), nodes)).toEqual({ place: 3, nodes: ['b'] });
  expect(firstApart(held('x', 'x'), nodes)).toBeNull();
});

test('returns the same object for a repeated digest and evicts the oldest positions', () => {
  const all = held('x');
  expect(withContents(all, 'a', [[7, 'x']])).toBe(all);
  const many = Array.from({ length: placesMax }, (_, i) => [100 + i, 'z'] as const);
  const places = withContents(all, 'a', many).get('a');
  expect(places?.size).toBe(placesMax);
  expect(places?.has(7)).toBe(false);
});
