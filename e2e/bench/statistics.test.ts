import { describe, expect, test } from 'vitest';
import { endOfLongestGap, median, quantile, summarise } from './statistics.js';

describe('quantile', () => {
  test('interpolates between the two nearest samples, in any input order', () => {
    expect(quantile([4, 1, 3, 2], 0.5)).toBe(2.5);
    expect(quantile([30, 10, 20], 0.25)).toBe(15);
  });

  test('returns the minimum for 0 and the maximum for 1', () => {
    expect(quantile([7, 3, 5], 0)).toBe(3);
    expect(quantile([7, 3, 5], 1)).toBe(7);
  });

  test('sorts numerically and does not modify its input', () => {
    const samples = [10, 9, 100];
    expect(median(samples)).toBe(10);
    expect(samples).toEqual([10, 9, 100]);
  });

  test('throws for no samples or an invalid fraction', () => {
    expect(() => quantile([], 0.5)).toThrow('no samples');
    expect(() => quantile([1], 95)).toThrow('from 0 to 1');
    expect(() => quantile([1], Number.NaN)).toThrow('from 0 to 1');
  });
});

test('summarise returns the exact percentiles of the numbers 0 to 100', () => {
  const samples = Array.from({ length: 101 }, (_, i) => i);
  expect(summarise(samples)).toEqual({ count: 101, p50: 50, p95: 95, p99: 99, min: 0, max: 100 });
});

describe('endOfLongestGap', () => {
  test('ignores acknowledgements that arrive just after the kill', () => {
    expect(endOfLongestGap(100, [90, 104, 110, 395, 401, 420])).toBe(395);
  });

  test('counts the gap between the start and the first event', () => {
    expect(endOfLongestGap(100, [400, 410, 500])).toBe(400);
  });

  test('returns null if no event follows the start', () => {
    expect(endOfLongestGap(100, [20, 100])).toBeNull();
  });
});
