import { ln, nextBoolean, nextFloat, power, type RandomState, seedRandom } from '@quorate/protocols/core';

/** Samples uniformly from [min, max). */
export function sampleUniform(random: RandomState, min: number, max: number): number {
  return min + nextFloat(random) * (max - min);
}

/** Samples log-uniformly from [min, max). `min` must be positive. */
export function sampleLogUniform(random: RandomState, min: number, max: number): number {
  return min * power(max / min, nextFloat(random));
}

/** Samples an exponentially distributed time with the given mean, capped at three times the mean. */
export function sampleExponential(random: RandomState, meanMs: number): number {
  return Math.min(3 * meanMs, -ln(1 - nextFloat(random)) * meanMs);
}

/**
 * Returns the factor by which all fault probabilities are scaled for this seed. Half of the seeds get a low
 * factor, because some bugs appear only if the cluster can make progress between faults.
 */
export function sampleFaultIntensity(seed: number): number {
  return nextBoolean(seedRandom(seed, 'harshness'), 0.5) ? 0.25 : 1;
}
