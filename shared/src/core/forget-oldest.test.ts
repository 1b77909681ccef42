import { expect, test } from 'vitest';
import { forgetOldest } from './forget-oldest.js';

test('evicts the oldest entries until the collection fits its limit', () => {
  const names = new Set(['a', 'b', 'c', 'd']);
  forgetOldest(names, 2);
  expect([...names]).toEqual(['c', 'd']);
  forgetOldest(names, 2);
  expect(names.size).toBe(2);
  const ages = new Map([['a', 1]]);
  forgetOldest(ages, 0);
  expect(ages.size).toBe(0);
});
