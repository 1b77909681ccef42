// @module-tag seeded

import { maxToleratedCrashes, type NodeId, seedRandom } from '@quorate/protocols/core';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type DirectedLink, type PartitionShape, partitionShapes, samplePartition } from './partitions.js';

const names = (count: number): NodeId[] => Array.from({ length: count }, (_, i) => `n${i + 1}`);
const anySeed = fc.integer({ min: 0, max: 0xffffffff });

/** Returns, for each node, the other nodes that it still reaches in both directions. */
function neighbours(nodes: readonly NodeId[], cuts: readonly DirectedLink[]): Map<NodeId, NodeId[]> {
  const isCut = (from: NodeId, to: NodeId): boolean => cuts.some(([a, b]) => a === from && b === to);
  return new Map(
    nodes.map((node) => [
      node,
      nodes.filter((other) => other !== node && !isCut(node, other) && !isCut(other, node)),
    ]),
  );
}

/** Checks a property of a two-way partition of this shape, for random seeds and at least `min` nodes. */
function forAny(
  shape: PartitionShape,
  min: number,
  check: (counts: number[], nodes: number, reached: Map<NodeId, NodeId[]>) => void,
): void {
  fc.assert(
    fc.property(anySeed, fc.integer({ min, max: 9 }), (seed, count) => {
      const nodes = names(count);
      const reached = neighbours(nodes, samplePartition(seedRandom(seed), nodes, shape, false));
      const counts = [...reached.values()].map((others) => others.length).sort((a, b) => a - b);
      check(counts, count, reached);
    }),
  );
}

describe('samplePartition', () => {
  test('splits the nodes into two fully connected sides of any size', () => {
    forAny('split', 2, (counts, nodes) => {
      const smaller = (counts[0] ?? 0) + 1;
      const sideOf = (others: number): boolean => others + 1 === smaller || others + 1 === nodes - smaller;
      expect(counts.every(sideOf)).toBe(true);
    });
    const nodes = names(9);
    // Use fixed seeds, because a few random ones might all give the same sizes.
    const sizes = Array.from({ length: 100 }, (_, seed) => {
      const reached = neighbours(nodes, samplePartition(seedRandom(seed), nodes, 'split', false));
      return Math.min(...[...reached.values()].map((others) => others.length)) + 1;
    });
    expect([...new Set(sizes)].sort()).toEqual([1, 2, 3, 4]);
  });

  test('isolates one node and keeps the others connected', () => {
    forAny('isolated-node', 2, (counts, nodes) => {
      expect(counts).toEqual([0, ...Array<number>(nodes - 1).fill(nodes - 2)]);
    });
  });

  test('separates the largest tolerated minority from the rest', () => {
    forAny('minority', 3, (counts, nodes) => {
      const minority = maxToleratedCrashes(nodes);
      expect(counts.filter((count) => count === nodes - minority - 1).length).toBeGreaterThanOrEqual(
        nodes - minority,
      );
      expect(counts[0]).toBe(minority - 1);
    });
  });

  test('leaves exactly one node connected to both sides of a partition', () => {
    forAny('bridge', 3, (counts, nodes, reached) => {
      const bridges = [...reached].filter(([, others]) => others.length === nodes - 1);
      expect(bridges).toHaveLength(1);
      expect(counts.slice(0, -1).every((count) => count < nodes - 1)).toBe(true);
    });
  });

  test('forms a ring in which each node reaches two neighbours', () => {
    forAny('ring', 3, (counts, nodes) => {
      expect(counts).toEqual(Array<number>(nodes).fill(2));
    });
  });

  test('cuts a random subset of single links', () => {
    let cut = 0;
    let left = 0;
    forAny('single-links', 3, (counts, nodes) => {
      const pairs = counts.reduce((sum, count) => sum + count, 0) / 2;
      left += pairs;
      cut += (nodes * (nodes - 1)) / 2 - pairs;
    });
    expect(cut).toBeGreaterThan(100);
    expect(left).toBeGreaterThan(100);
  });

  test.each(partitionShapes)(
    'cuts the links of a `%s` partition in one direction or in both, and lists no link twice',
    (shape) => {
      fc.assert(
        fc.property(anySeed, fc.integer({ min: 1, max: 9 }), fc.boolean(), (seed, count, isOneWay) => {
          const cuts = samplePartition(seedRandom(seed), names(count), shape, isOneWay);
          const keys = new Set(cuts.map(([from, to]) => `${from}>${to}`));
          expect(keys.size).toBe(cuts.length);
          for (const [from, to] of cuts) {
            expect(from).not.toBe(to);
            expect(keys.has(`${to}>${from}`)).toBe(!isOneWay);
          }
        }),
      );
    },
  );
});
