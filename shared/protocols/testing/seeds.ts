/**
 * Seeds for randomised tests. The suites replay a few fixed seeds, and a sweep searches with fresh ones.
 *
 * A sweep runs the test files that have Vitest's module tag `seeded`. Give that tag to a file that uses this module
 * or fast-check. This command runs one file as a sweep would, with the same seeds every time:
 *
 *     QUORATE_SWEEP_SEED=7 npx vitest run FILE
 *
 * When a sweep finds a failure, add the seed that it names to the test's fixed seeds. For a fast-check property,
 * add the counterexample to its `examples`.
 */

import { nextInt, seedRandom } from '../src/core/index.js';
import { sweepSeed } from './suite.js';

/** Whether the seeds are fresh. An assertion that some seed reaches a rare situation must not run in a sweep. */
export const isSweep = sweepSeed !== null;

/** Returns `count` seeds from 1 to 10^9 that depend only on `origin`. */
export function deriveSeeds(origin: number, count: number): number[] {
  const random = seedRandom(0, `sweep ${origin}`);
  return Array.from({ length: count }, () => nextInt(random, 1, 1_000_000_000));
}

/**
 * Returns `fixed`, or `sweepCount` fresh seeds in a sweep. `fixed` must include every seed that ever failed. A
 * failure must name its seed, so put the seed in the test's name or use `forEachSeed`.
 */
export function listSeeds(fixed: readonly number[], sweepCount: number): readonly number[] {
  return sweepSeed === null ? fixed : deriveSeeds(sweepSeed, sweepCount);
}

/** Calls `check` with each seed in turn. Rejects at the first failure, with an error that names the seed. */
export async function forEachSeed(seeds: readonly number[], check: (seed: number) => unknown): Promise<void> {
  for (const seed of seeds) {
    try {
      await check(seed);
    } catch (cause) {
      throw new Error(`seed ${seed} failed: ${cause instanceof Error ? cause.message : cause}`, { cause });
    }
  }
}
