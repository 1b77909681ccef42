import { expect, test } from 'vitest';
import { addNodeDigests, findDivergentNodes, maxDigestsPerNode, type NodeDigests } from './digests.js';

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

test('ignores repeated digests and evicts the oldest ones', () => {
  const all = held('x');
  expect(addNodeDigests(all, 'a', [[7, 'x']])).toBe(all);
  const many = Array.from({ length: maxDigestsPerNode }, (_, i) => [100 + i, 'z'] as const);
  const places = addNodeDigests(all, 'a', many).get('a');
  expect(places?.size).toBe(maxDigestsPerNode);
  expect(places?.has(7)).toBe(false);
});
