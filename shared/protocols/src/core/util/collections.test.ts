import { expect, test } from 'vitest';
import { evictOldest } from './collections.js';

test('evicts the oldest entries until the collection fits its limit', () => {
  const names = new Set(['a', 'b', 'c', 'd']);
  evictOldest(names, 2);
  expect([...names]).toEqual(['c', 'd']);
  evictOldest(names, 2);
  expect(names.size).toBe(2);
  const ages = new Map([['a', 1]]);
  evictOldest(ages, 0);
  expect(ages.size).toBe(0);
});
