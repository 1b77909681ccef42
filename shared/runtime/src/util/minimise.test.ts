// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { minimiseFailingInput } from './minimise.js';

describe('minimiseFailingInput', () => {
  test('returns exactly the items that the failure needs, in order', () => {
    fc.assert(
      fc.property(
        fc.uniqueArray(fc.nat(60), { maxLength: 8 }),
        fc.integer({ min: 61, max: 80 }),
        (needed, size) => {
          const items = Array.from({ length: size }, (_, i) => i);
          const fails = (part: readonly number[]): boolean => needed.every((item) => part.includes(item));
          expect(minimiseFailingInput(items, fails)).toEqual(needed.toSorted((a, b) => a - b));
        },
      ),
    );
  });

  test('returns a list from which no single item can be removed, even if adding items can hide the failure', () => {
    fc.assert(
      fc.property(
        fc.array(fc.nat(9), { minLength: 1, maxLength: 30 }),
        fc.integer({ min: 2, max: 5 }),
        (items, by) => {
          const sum = (part: readonly number[]): number => part.reduce((total, item) => total + item, 0);
          const fails = (part: readonly number[]): boolean =>
            part.length > 0 && sum(part) % by === sum(items) % by;
          const left = minimiseFailingInput(items, fails);
          expect(fails(left)).toBe(true);
          left.forEach((_, at) => {
            expect(fails(left.toSpliced(at, 1))).toBe(false);
          });
        },
      ),
    );
  });

  test('returns an empty list if the failure needs no item', () => {
    expect(minimiseFailingInput([1, 2, 3], () => true)).toEqual([]);
  });

  test('returns all items if no subset fails', () => {
    expect(minimiseFailingInput([1, 2, 3], () => false)).toEqual([1, 2, 3]);
  });
});
