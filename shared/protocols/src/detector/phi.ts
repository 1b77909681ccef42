import { exp, ln, ln1p } from '../core/index.js';
import type { DetectorOptions } from './options.js';

/** The mean and standard deviation of a node's heartbeat intervals, in milliseconds. */
export type IntervalStats = { readonly meanMs: number; readonly deviationMs: number };

/**
 * Number of terms in the continued fraction that approximates the tail of the normal distribution. This many
 * give an accuracy of 1e-12.
 */
const fractionTerms = 80;
const seriesUpTo = 2.5;
const seriesTerms = 40;
const maxPhi = 300;
const lnTwoPi = ln(2 * Math.PI);

/**
 * Returns the natural logarithm of the probability that a normal variable exceeds its mean by more than `z`
 * standard deviations.
 */
export function logNormalTail(z: number): number {
  if (z < 0) return ln1p(-exp(logNormalTail(-z)));
  const logDensity = -(z * z) / 2 - lnTwoPi / 2;
  if (z >= seriesUpTo) {
    let below = z;
    for (let term = fractionTerms; term >= 1; term--) below = z + term / below;
    return logDensity - ln(below);
  }
  let summand = z;
  let sum = z;
  for (let term = 1; term <= seriesTerms; term++) {
    summand *= (z * z) / (2 * term + 1);
    sum += summand;
  }
  return ln(0.5 - exp(logDensity) * sum);
}

/**
 * Returns the suspicion level φ (Hayashibara et al., equation 2): -log10 of the probability that a heartbeat
 * still arrives after this long a silence. Suspecting at φ = 1 is wrong one time in ten, and at φ = 2 one
 * time in a hundred.
 */
export function computePhi(silenceMs: number, { meanMs, deviationMs }: IntervalStats): number {
  return Math.min(maxPhi, -logNormalTail((silenceMs - meanMs) / deviationMs) / Math.LN10);
}

/**
 * Returns how many standard deviations above the mean a silence must last for φ to reach `phiTenths` / 10.
 * The result is accurate to six decimal places.
 */
export function deviationsForPhi(phiTenths: number): number {
  const wanted = (-phiTenths / 10) * Math.LN10;
  let low = -8;
  let high = 60;
  for (let i = 0; i < 60; i++) {
    const middle = (low + high) / 2;
    if (logNormalTail(middle) > wanted) low = middle;
    else high = middle;
  }
  return Math.round(high * 1e6) / 1e6;
}

/**
 * Returns the initial sampling window. Its deviation is large, because the node's real intervals are not
 * known yet.
 */
export function createInitialIntervals({ heartbeatMs }: DetectorOptions): number[] {
  return [heartbeatMs / 2, (heartbeatMs * 3) / 2];
}

/** Adds an interval to the sampling window, evicting the oldest if the window is full. */
export function addInterval(intervals: number[], intervalMs: number, options: DetectorOptions): void {
  intervals.push(Math.min(options.intervalMaxMs, Math.max(0, intervalMs)));
  if (intervals.length > options.windowSize) intervals.shift();
}

export function computeIntervalStats(
  intervals: readonly number[],
  { deviationMinMs }: DetectorOptions,
): IntervalStats {
  const count = intervals.length;
  const meanMs = intervals.reduce((sum, interval) => sum + interval, 0) / count;
  const squares = intervals.reduce((sum, interval) => sum + (interval - meanMs) * (interval - meanMs), 0);
  return { meanMs, deviationMs: Math.max(deviationMinMs, Math.sqrt(squares / count)) };
}
