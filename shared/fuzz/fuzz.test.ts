import { describe, expect, test } from 'vitest';
import { fuzzTarget, fuzzTargets } from './index.js';

/**
 * The full suite runs about a million inputs, in addition to those for the client and the signaling server.
 */
const full = process.env['QUORATE_FULL'] === '1';
const seed = 20_251_125;

function countFor(target: string): number {
  if (target === 'codec') return full ? 300_000 : 3_000;
  return full ? 100_000 : 500;
}

// Even the shortest flood simulates minutes on three runtimes. The short suite skips forged messages for
// protocols that promise little under them.
describe.each(fuzzTargets.filter((target) => full || !target.endsWith('-forged')))(
  'fuzzing %s',
  { timeout: full ? 900_000 : 120_000 },
  (target) => {
    test('lets no error escape, keeps memory bounded and reports the sender of invalid input', () => {
      const count = countFor(target);
      const { faults, inputs, accepted, refused, haltedNodes } = fuzzTarget(target, seed, count);
      expect(faults).toEqual([]);
      expect(inputs).toBe(count);
      expect(accepted + refused).toBe(count);
      // A flood would test little if nothing were rejected or nothing were accepted.
      expect(refused).toBeGreaterThan(count / 10);
      expect(accepted).toBeGreaterThan(count / 50);
      if (!target.endsWith('-forged')) expect(haltedNodes).toBe(0);
    });
  },
);

test('the same seed gives the same inputs, and different seeds give different ones', () => {
  const { refused } = fuzzTarget('codec', 1, 1_000);
  expect(fuzzTarget('codec', 1, 1_000).refused).toBe(refused);
  const others = [2, 3, 4].map((other) => fuzzTarget('codec', other, 1_000).refused);
  expect(new Set([refused, ...others]).size).toBeGreaterThan(1);
});
