import { expect, test } from 'vitest';
import { measureDowntime } from './downtime.js';

const downtimes = (minMs: number, maxMs: number): readonly number[] =>
  [1, 2, 3, 4, 5].map((seed) => measureDowntime({ minMs, maxMs, messageMs: 2.5 }, seed));

test('replaces a stopped leader after at least half the minimum timeout, and never if all timeouts are equal', () => {
  for (const downMs of downtimes(150, 300)) {
    expect(downMs).toBeGreaterThan(75);
    expect(downMs).toBeLessThan(1_000);
  }
  expect(measureDowntime({ minMs: 150, maxMs: 150, messageMs: 2.5 }, 1)).toBe(10_000);
});
