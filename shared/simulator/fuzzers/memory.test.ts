import { expect, test } from 'vitest';
import { HeapGrowthMeter, maxHeapGrowthBytes } from './memory.js';
import { FuzzFailures } from './outcome.js';

test('HeapGrowthMeter reports excessive heap growth from live objects, but not from objects that can be garbage-collected', () => {
  const heap = new HeapGrowthMeter();
  const faults = new FuzzFailures();
  heap.markHalfway();
  const make = (): number[][] => Array.from({ length: 500_000 }, (_, i) => [i, i, i, i]);
  expect(make()).toHaveLength(500_000);
  expect(heap.measure(faults)).toBeLessThan(maxHeapGrowthBytes);
  expect(faults.found).toEqual([]);
  const kept = make();
  expect(heap.measure(faults)).toBeGreaterThan(maxHeapGrowthBytes);
  expect(faults.found).toHaveLength(1);
  expect(kept).toHaveLength(500_000);
});
