import { majority } from '@quorate/shared/core';
import { parseFault } from '@quorate/shared/faults';
import { expect, test } from 'vitest';
import { findPartitions } from './network-partitions.js';
import { createPartitionFaults } from './partition-faults.js';

test('a network partition divides the clients between its two sides in proportion to their sizes', () => {
  const nodes = ['a', 'b', 'c', 'd', 'e'];
  const sizes = (count: number): readonly number[] => {
    const clients = Array.from({ length: count }, (_, i) => `client ${i}`);
    const faults = createPartitionFaults(['a', 'b'], ['c', 'd', 'e'], clients).map(parseFault);
    expect(faults.length).toBeLessThanOrEqual(100);
    const sides = { nodes, clients, faults, isUp: () => true };
    return findPartitions(sides, { voters: nodes, needed: majority(5) }).map(
      (partition) => partition.clients.length,
    );
  };
  expect(sizes(0)).toEqual([0, 0]);
  expect(sizes(20)).toEqual([8, 12]);
  expect(sizes(60).every((size) => size > 10)).toBe(true);
});
