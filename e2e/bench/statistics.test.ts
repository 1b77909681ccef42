import { describe, expect, test } from 'vitest';
import { median, quantile, summariseSamples } from './statistics.js';

describe('quantile', () => {
  test('interpolates between the two nearest samples, in any input order', () => {
    expect(quantile([4, 1, 3, 2], 0.5)).toBe(2.5);
    expect(quantile([30, 10, 20], 0.25)).toBe(15);
  });

  test('returns the minimum for fraction 0 and the maximum for fraction 1', () => {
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
  expect(summariseSamples(samples)).toEqual({ count: 101, p50: 50, p95: 95, p99: 99, min: 0, max: 100 });
});
