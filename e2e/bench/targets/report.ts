import type { ResultTable } from '@quorate/shared/testing/results';
import { median } from '../statistics.js';

/**
 * One benchmark run's measured value and its reference value, with the bound that `value / reference` must
 * meet.
 */
export type TargetSample = { readonly name: string; readonly value: number; readonly reference: number } & (
  | { readonly atLeast: number }
  | { readonly atMost: number }
);

/** Returns a table with one row per name. The ratio is the median of each run's own ratio. */
export function tabulateTargets(samples: readonly TargetSample[], size: string): ResultTable {
  const header = ['Measurement', 'Medians', 'Ratio', 'Runs', 'Target', 'Status'];
  const targets = new Map(samples.map((sample) => [sample.name, sample]));
  const rows = [...targets].map(([name, target]) => {
    const runs = samples.filter((sample) => sample.name === name);
    const ratio = median(runs.map(({ value, reference }) => value / reference));
    const medians = (['value', 'reference'] as const).map((field) =>
      median(runs.map((run) => run[field])).toLocaleString('en-US', { maximumSignificantDigits: 3 }),
    );
    const [limit, isMet] =
      'atLeast' in target
        ? [`at least ${target.atLeast}`, ratio >= target.atLeast]
        : [`at most ${target.atMost}`, ratio <= target.atMost];
    return [
      name,
      medians.join(' / '),
      ratio.toFixed(2),
      `${runs.length} (${size})`,
      limit,
      isMet ? 'met' : '**missed**',
    ];
  });
  return [header, ...rows];
}
