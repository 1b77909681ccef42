import { expect, it } from 'vitest';
import { findFigureProblems } from '../../../testing/lessons/check-figure.js';
import { type TreeNode, tree } from './tree.js';

const findProblems = (nodes: readonly TreeNode[]) =>
  findFigureProblems([tree({ tone: 1, title: 'pizza', nodes, otherCopies: [], rounds: 2, isOver: true })]);

it.each([3, 8, 40, 60])('lays out %i nodes as a binary tree, as a chain, and as missed nodes', (length) => {
  const nodes = Array.from({ length }, (_, i) => ({ id: `${i}`, name: `Minji ${i}` }));
  const binary = nodes.map((node, i) => ({
    ...node,
    round: Math.floor(Math.log2(i + 1)),
    parent: `${Math.floor((i - 1) / 2)}`,
  }));
  const chain = nodes.map((node, i) => ({ ...node, round: i, parent: `${i - 1}` }));
  expect([binary, chain, nodes].flatMap(findProblems)).toEqual([]);
});

it.each([1e12, -1, Number.NaN])('tolerates a node that reports round %d', (round) => {
  expect(findProblems([{ id: 'a', name: 'Ada', round }])).toEqual([]);
});
