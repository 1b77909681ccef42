import { expect, test } from 'vitest';
import { measureLeaderlessTime } from './leaderless-time.js';

const downtimes = (minMs: number, maxMs: number): readonly number[] =>
  [1, 2, 3, 4, 5].map((seed) => measureLeaderlessTime({ minMs, maxMs, messageMs: 2.5 }, seed));

test('Raft replaces a crashed leader only if its election timeouts are randomised', () => {
  for (const downMs of downtimes(150, 300)) {
    expect(downMs).toBeGreaterThan(75);
    expect(downMs).toBeLessThan(1_000);
  }
  expect(measureLeaderlessTime({ minMs: 150, maxMs: 150, messageMs: 2.5 }, 1)).toBe(10_000);
});
