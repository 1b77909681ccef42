import { formatResults } from '@quorate/shared/testing/results';
import { quantile } from '../statistics.js';

export type Measurement = {
  readonly samples: readonly number[];
  readonly failed?: number;
  readonly leaderChanges?: number;
};
export type Row = Measurement & { readonly profile: string; readonly name: string };

export function toCells({
  profile,
  name,
  samples,
  failed,
  leaderChanges,
}: Row): readonly (string | number)[] {
  const round = (value: number): number => Number(value.toFixed(value < 100 ? 1 : 0));
  const values = [0.5, 0.95].map((at) => (samples.length === 0 ? '' : round(quantile(samples, at))));
  return [profile, name, ...values, samples.length, failed ?? '', leaderChanges ?? ''];
}

/** Returns a row's median as a multiple of the baseline's or, for Raft, of etcd's. */
function compare({ profile, name, samples }: Row, rows: readonly Row[]): string {
  const references = { baseline: `${name} (baseline)`, etcd: name.replace(/^raft/, 'etcd') };
  for (const [label, other] of Object.entries(references)) {
    const reference = rows.find((row) => row.profile === profile && row.name === other)?.samples ?? [];
    if (other !== name && samples.length > 0 && reference.length > 0)
      return `${(quantile(samples, 0.5) / quantile(reference, 0.5)).toFixed(2)} × ${label}`;
  }
  return '';
}

export function formatTable(rows: readonly Row[]): string {
  const head = ['Profile', 'Measurement (ms)', 'p50', 'p95', 'Samples', 'Failed', 'Leader changes', 'Ratio'];
  return formatResults([head, ...rows.map((row) => [...toCells(row), compare(row, rows)])]);
}
