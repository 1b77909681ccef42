import { expect, test } from 'vitest';
import { growthMaxBytes, HeapGrowth } from './heap.js';
import { Faults } from './outcome.js';

test('reports large retained growth since the midpoint, and ignores garbage', () => {
  const heap = new HeapGrowth();
  const faults = new Faults();
  heap.isHalfway();
  const make = (): number[][] => Array.from({ length: 500_000 }, (_, i) => [i, i, i, i]);
  expect(make()).toHaveLength(500_000);
  expect(heap.measure(faults)).toBeLessThan(growthMaxBytes);
  expect(faults.found).toEqual([]);
  const kept = make();
  expect(heap.measure(faults)).toBeGreaterThan(growthMaxBytes);
  expect(faults.found).toHaveLength(1);
  expect(kept).toHaveLength(500_000);
});
