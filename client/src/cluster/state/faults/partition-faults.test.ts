import { parseFault } from '@quorate/runtime/faults';
import { expect, test } from 'vitest';
import { createPartitionFaults } from './partition-faults.js';

test('a network partition divides the clients between its two sides in proportion to their sizes', () => {
  const sizes = (count: number): readonly number[] => {
    const clients = Array.from({ length: count }, (_, i) => `client ${i}`);
    const faults = createPartitionFaults(['a', 'b'], ['c', 'd', 'e'], clients).map(parseFault);
    expect(faults.length).toBeLessThanOrEqual(100);
    return ['e', 'a'].map(
      (away) =>
        clients.filter((client) =>
          faults.some((fault) => fault.kind === 'cut' && fault.from === client && fault.to === away),
        ).length,
    );
  };
  expect(sizes(0)).toEqual([0, 0]);
  expect(sizes(20)).toEqual([8, 12]);
  expect(sizes(60).every((size) => size > 10)).toBe(true);
});
