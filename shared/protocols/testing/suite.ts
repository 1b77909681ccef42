/** Returns the integer in `QUORATE_SWEEP_SEED`, or null if it is unset or empty. Throws a RangeError for other text. */
export function parseSweepSeed(text: string | undefined): number | null {
  if (text === undefined || text === '') return null;
  if (!/^-?\d{1,15}$/.test(text))
    throw new RangeError(`QUORATE_SWEEP_SEED must be an integer, not "${text}"`);
  return Number(text);
}

/** The number from which a sweep derives its seeds, or null outside a sweep. See `seeds.ts`. */
export const sweepSeed = parseSweepSeed(process.env['QUORATE_SWEEP_SEED']);

/**
 * Whether to run the cases that the quick and integration suites omit, such as further protocols. True in the full suite and in a
 * sweep. Do not use it to add seeds: `listSeeds` does that in a sweep.
 */
export const isFull = process.env['QUORATE_FULL'] === '1' || sweepSeed !== null;
