import { byzantineQuorumSize, majority } from '@quorate/shared/core';
import type { Fault } from '@quorate/shared/faults';
import { expect, test } from 'vitest';
import { findPartitions, type NetworkTopology } from './network-partitions.js';

const nodes = ['a', 'b', 'c', 'd', 'e'];
const quorum = { voters: nodes, needed: majority(nodes.length) };

const cut = (from: string, to: string): Fault => ({ kind: 'cut', from, to });
const between = (left: string, right: string): readonly Fault[] =>
  [...left].flatMap((a) => [...right].flatMap((b) => [cut(a, b), cut(b, a)]));

const shown = (given: Partial<NetworkTopology>, of = quorum) =>
  findPartitions({ nodes, clients: [], isUp: () => true, faults: [], ...given }, of).map(
    ({ nodes: group, up, hasQuorum }) => `${group.join('')} ${up} ${hasQuorum ? 'decides' : 'waits'}`,
  );

test('groups connected nodes into partitions, of which at most one has a quorum', () => {
  expect(shown({ faults: between('ac', 'bde') })).toEqual(['ac 2 waits', 'bde 3 decides']);
  expect(shown({ faults: [cut('b', '*'), cut('*', 'b')] })).toEqual(['acde 4 decides', 'b 1 waits']);
  const three = [...between('ab', 'cde'), ...between('cd', 'e')];
  expect(shown({ faults: three })).toEqual(['ab 2 waits', 'cd 2 waits', 'e 1 waits']);
});

test('finds no partitions when no link is cut or all nodes are still connected by some path', () => {
  expect(shown({ faults: [{ kind: 'drop', from: 'a', to: '*', rate: 0.3 }] })).toEqual([]);
  // The nodes are connected in one direction only, and then through a third node.
  expect(shown({ faults: [cut('a', '*')] })).toEqual([]);
  expect(shown({ faults: between('a', 'bcd') })).toEqual([]);
});

test('keeps a crashed node in its partition but does not count it towards the quorum', () => {
  const faults = between('ab', 'cde');
  expect(shown({ faults, isUp: (node) => node !== 'c' })).toEqual(['ab 2 waits', 'cde 2 waits']);
});

test('does not treat three of five voters as a PBFT quorum', () => {
  expect(shown({ faults: between('ab', 'cde') }, { ...quorum, needed: byzantineQuorumSize(5) })).toEqual([
    'ab 2 waits',
    'cde 3 waits',
  ]);
  expect(shown({ faults: between('a', 'bcde') }, { voters: ['a', 'b', 'c'], needed: 2 })).toEqual([
    'a 1 waits',
    'bcde 2 decides',
  ]);
});

test('assigns a client to a partition only if it cannot reach the other partition', () => {
  const faults = [
    ...between('ab', 'cde'),
    ...[...'cde'].map((node) => cut('x', node)),
    cut('y', 'a'),
    cut('y', 'b'),
  ];
  const partitions = findPartitions({ nodes, clients: ['x', 'y', 'z'], isUp: () => true, faults }, quorum);
  expect(partitions.map(({ clients }) => clients)).toEqual([['x'], ['y']]);
});
