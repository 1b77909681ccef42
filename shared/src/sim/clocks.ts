import { type ClockBound, nextChance, pick, type RandomState } from '../core/index.js';
import type { FaultDeed } from './actions.js';
import { acrossMagnitudes, between } from './draw.js';

/**
 * Returns the slowest and fastest clock rates (1 is correct) such that any two clocks between them satisfy
 * the bound.
 */
function ratesWithin({ driftPercent }: ClockBound): readonly [slowest: number, fastest: number] {
  const fastest = Math.sqrt(1 + driftPercent / 100);
  return [1 / fastest, fastest];
}

/**
 * Samples the rate of a drifting clock. With a bound, the rate stays within it and is often at one of its
 * extremes.
 */
export function drawRate(random: RandomState, bound: ClockBound | null): number {
  const isSlight = nextChance(random, 0.6);
  if (bound === null) return isSlight ? between(random, 0.95, 1.05) : acrossMagnitudes(random, 0.4, 2.5);
  const rates = ratesWithin(bound);
  return isSlight ? between(random, ...rates) : pick(random, rates);
}

/** Returns whether a clock fault exceeds the protocol's bound. */
export function goesBeyond(deed: FaultDeed, bound: ClockBound): boolean {
  if (deed.type === 'jump-clock') return !bound.jumps;
  if (deed.type !== 'drift-clock') return false;
  const [slowest, fastest] = ratesWithin(bound);
  return deed.rate < slowest || deed.rate > fastest;
}
