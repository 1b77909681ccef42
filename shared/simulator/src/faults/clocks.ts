import { type ClockAssumptions, nextBoolean, pickRandom, type RandomState } from '@quorate/protocols/core';
import type { InjectedFault } from './actions.js';
import { sampleLogUniform, sampleUniform } from './sampling.js';

/**
 * Returns the slowest and fastest clock rates that the protocol's drift assumption allows. A rate of 1 means
 * no drift.
 */
function ratesWithin({ driftPercent }: ClockAssumptions): readonly [slowest: number, fastest: number] {
  const fastest = Math.sqrt(1 + driftPercent / 100);
  return [1 / fastest, fastest];
}

/**
 * Samples the rate of a drifting clock. If `bound` limits the drift, the rate is within that limit and often
 * exactly at it.
 */
export function sampleClockRate(random: RandomState, bound: ClockAssumptions | null): number {
  const isSlight = nextBoolean(random, 0.6);
  if (bound === null)
    return isSlight ? sampleUniform(random, 0.95, 1.05) : sampleLogUniform(random, 0.4, 2.5);
  const rates = ratesWithin(bound);
  return isSlight ? sampleUniform(random, ...rates) : pickRandom(random, rates);
}

/** Returns whether a clock fault causes more clock error than the protocol assumes for its safety. */
export function exceedsClockBound(fault: InjectedFault, bound: ClockAssumptions): boolean {
  if (fault.type === 'jump-clock') return !bound.jumps;
  if (fault.type !== 'drift-clock') return false;
  const [slowest, fastest] = ratesWithin(bound);
  return fault.rate < slowest || fault.rate > fastest;
}
