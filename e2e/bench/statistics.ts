/** Summary statistics of a set of durations, in the unit of the samples. */
export type SampleSummary = {
  readonly count: number;
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly min: number;
  readonly max: number;
};

/**
 * Returns the quantile at `fraction` (0 to 1), interpolating between the two nearest samples. Throws
 * `RangeError` if there are no samples or the fraction is out of range.
 */
export function quantile(samples: readonly number[], fraction: number): number {
  if (samples.length === 0) throw new RangeError('Cannot compute a quantile: there are no samples.');
  if (!(fraction >= 0 && fraction <= 1))
    throw new RangeError(`The fraction must be from 0 to 1, but is ${fraction}.`);
  const sorted = samples.toSorted((a, b) => a - b);
  const at = fraction * (sorted.length - 1);
  const below = sorted[Math.floor(at)] ?? 0;
  const above = sorted[Math.ceil(at)] ?? 0;
  return below + (above - below) * (at - Math.floor(at));
}

export function median(samples: readonly number[]): number {
  return quantile(samples, 0.5);
}

/** Computes the count, percentiles, minimum and maximum. Throws `RangeError` if there are no samples. */
export function summariseSamples(samples: readonly number[]): SampleSummary {
  return {
    count: samples.length,
    p50: quantile(samples, 0.5),
    p95: quantile(samples, 0.95),
    p99: quantile(samples, 0.99),
    min: quantile(samples, 0),
    max: quantile(samples, 1),
  };
}
