import { expect, test } from 'vitest';
import {
  addNodeDigests,
  findDivergentNodes,
  findFirstDivergence,
  findNodesWithDivergentStore,
  maxDigestsPerNode,
  type NodeDigests,
} from './digests.js';

const nodes = ['a', 'b', 'c', 'd'];
const held = (...digests: readonly string[]): NodeDigests =>
  nodes.reduce<NodeDigests>((all, node, i) => {
    const digest = digests[i];
    return digest === undefined ? all : addNodeDigests(all, node, [[7, digest]]);
  }, new Map());

test('reports the nodes whose digest differs from the majority and ignores nodes without a digest', () => {
  expect([...findDivergentNodes(held('x', 'x', 'y', 'x'), nodes, 7)]).toEqual(['c']);
  expect([...findDivergentNodes(held('y', 'x', 'x'), nodes, 7)]).toEqual(['a']);
  expect(findDivergentNodes(held('x', 'x', 'x', 'x'), nodes, 7).size).toBe(0);
  expect(findDivergentNodes(held('x', 'x', 'y', 'x'), nodes, 8).size).toBe(0);
});

test('treats the first node’s digest as the majority when two digests are equally common', () => {
  expect([...findDivergentNodes(held('x', 'y', 'y', 'x'), nodes, 7)]).toEqual(['b', 'c']);
});

test('keeps reporting a divergent store at later indexes until the node reports a new digest', () => {
  const all = held('x', 'x', 'y', 'x');
  expect([...findNodesWithDivergentStore(all, nodes, 9)]).toEqual(['c']);
  const others = ['a', 'b'].reduce((so, node) => addNodeDigests(so, node, [[8, 'z']]), all);
  expect([...findNodesWithDivergentStore(others, nodes, 8)]).toEqual(['c']);
  const later = nodes.reduce((so, node) => addNodeDigests(so, node, [[8, 'same']]), all);
  expect(findNodesWithDivergentStore(later, nodes, 9).size).toBe(0);
  expect(findNodesWithDivergentStore(all, nodes, 6).size).toBe(0);
});

test('finds the first position at which digests differ, in whichever order the digests arrive', () => {
  const later = addNodeDigests(held('x', 'x', 'y', 'x'), 'b', [[3, 'p']]);
  expect(findFirstDivergence(later, nodes)).toEqual({ position: 7, nodes: ['c'] });
  expect(findFirstDivergence(addNodeDigests(later, 'a', [[3, 'q']]), nodes)).toEqual({
    position: 3,
    nodes: ['b'],
  });
  expect(findFirstDivergence(held('x', 'x'), nodes)).toBeNull();
});

test('ignores repeated digests and evicts the oldest ones', () => {
  const all = held('x');
  expect(addNodeDigests(all, 'a', [[7, 'x']])).toBe(all);
  const many = Array.from({ length: maxDigestsPerNode }, (_, i) => [100 + i, 'z'] as const);
  const places = addNodeDigests(all, 'a', many).get('a');
  expect(places?.size).toBe(maxDigestsPerNode);
  expect(places?.has(7)).toBe(false);
});
