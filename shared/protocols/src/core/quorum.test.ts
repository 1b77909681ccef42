// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  byzantineFaultsTolerated,
  byzantineQuorumSize,
  kthLargest,
  majority,
  maxToleratedCrashes,
} from './quorum.js';

describe('quorum arithmetic', () => {
  it('defines a majority as the smallest size at which any two groups intersect', () => {
    for (let n = 1; n <= 20; n++) {
      expect(2 * majority(n)).toBeGreaterThan(n);
      expect(2 * (majority(n) - 1)).toBeLessThanOrEqual(n);
    }
  });

  it('a majority survives `maxToleratedCrashes(n)` crashes, but no more', () => {
    for (let n = 1; n <= 20; n++) {
      expect(n - maxToleratedCrashes(n)).toBeGreaterThanOrEqual(majority(n));
      expect(n - maxToleratedCrashes(n) - 1).toBeLessThan(majority(n));
    }
  });

  it('tolerates f Byzantine nodes in clusters of 3f + 1 to 3f + 3', () => {
    expect([1, 3, 4, 6, 7, 10].map(byzantineFaultsTolerated)).toEqual([0, 0, 1, 1, 2, 3]);
    for (let f = 0; f <= 6; f++) expect(byzantineQuorumSize(3 * f + 1)).toBe(2 * f + 1);
  });

  it('the Byzantine quorum is the smallest size at which any two quorums share a correct node', () => {
    for (let n = 1; n <= 20; n++) {
      const byzantineNodes = byzantineFaultsTolerated(n);
      const shared = (group: number): number => 2 * group - n;
      expect(shared(byzantineQuorumSize(n))).toBeGreaterThan(byzantineNodes);
      expect(shared(byzantineQuorumSize(n) - 1)).toBeLessThanOrEqual(byzantineNodes);
      expect(n - byzantineNodes).toBeGreaterThanOrEqual(byzantineQuorumSize(n));
    }
  });

  it('returns the k-th largest value, or 0 if k is out of range', () => {
    expect(kthLargest([5, 1, 3], 1)).toBe(5);
    expect(kthLargest([5, 1, 3], 2)).toBe(3);
    expect(kthLargest([5, 1, 3], 3)).toBe(1);
    expect(kthLargest([5, 1, 3], 4)).toBe(0);
    expect(kthLargest([5], 0)).toBe(0);
  });

  it('`kthLargest` returns the largest number that at least k of the inputs equal or exceed', () => {
    fc.assert(
      fc.property(
        fc.array(fc.nat(9), { minLength: 1, maxLength: 9 }),
        fc.integer({ min: 1, max: 9 }),
        (values, count) => {
          const reached = kthLargest(values, count);
          const atLeast = (bar: number): number => values.filter((value) => value >= bar).length;
          expect(atLeast(reached)).toBeGreaterThanOrEqual(Math.min(count, values.length));
          expect(atLeast(reached + 1)).toBeLessThan(count);
          if (count > values.length) expect(reached).toBe(0);
        },
      ),
    );
  });
});
