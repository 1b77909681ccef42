// @module-tag seeded

import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { describe, expect, test } from 'vitest';
import { fuzzTargetNames, runFuzzTarget } from './targets.js';

const [seed = 1] = listSeeds([20_251_125], 1);

function countFor(target: string): number {
  if (target === 'codec') return isSweep ? 300_000 : 3_000;
  return isSweep ? 100_000 : 500;
}

// Even the shortest flood simulates minutes on three runtimes. The short suite skips forged messages for
// protocols that promise little under them.
describe.each(fuzzTargetNames.filter((target) => isFull || !target.endsWith('-forged')))(
  `fuzzing %s with seed ${seed}`,
  { timeout: isSweep ? 900_000 : 120_000 },
  (target) => {
    test('throws no uncaught error, keeps memory bounded and reports the sender of each invalid input', () => {
      const count = countFor(target);
      const { faults, inputs, accepted, refused, haltedNodes } = runFuzzTarget(target, seed, count);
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
  const { refused } = runFuzzTarget('codec', 1, 1_000);
  expect(runFuzzTarget('codec', 1, 1_000).refused).toBe(refused);
  const others = [2, 3, 4].map((other) => runFuzzTarget('codec', other, 1_000).refused);
  expect(new Set([refused, ...others]).size).toBeGreaterThan(1);
});
