import type { MachineInfo } from '../browser.js';
import { alignColumns, formatMachine, formatMs, formatRate } from '../report-parts.js';
import type { WriteBenchmarkResult } from './writes.js';

export type SystemComparison = {
  readonly machine: MachineInfo;
  readonly tabs: number;
  readonly size: string;
  readonly bare: WriteBenchmarkResult;
  readonly pairs: readonly { readonly ours: WriteBenchmarkResult; readonly peer: WriteBenchmarkResult }[];
};

/**
 * Latency and throughput divided by those of a reference: etcd, ZooKeeper, or replication without a consensus
 * protocol.
 */
type Ratios = { readonly p50: number; readonly p95: number; readonly perSecond: number };

function ratiosOf(figures: WriteBenchmarkResult, reference: WriteBenchmarkResult): Ratios {
  return {
    p50: figures.latency.p50 / reference.latency.p50,
    p95: figures.latency.p95 / reference.latency.p95,
    perSecond: figures.perSecond / reference.perSecond,
  };
}

/**
 * Formats the comparison as plain text. A latency ratio below 1, or a throughput ratio above 1, is better
 * than the reference.
 */
export function formatComparisonReport({ machine, tabs, size, bare, pairs }: SystemComparison): string {
  const header = ['', 'p50', 'x peer', 'x bare', 'p95', 'x peer', 'x bare', 'writes', 'x peer', 'x bare'];
  const rows = pairs.flatMap(({ ours, peer }) => [rowOf(ours, peer, bare), rowOf(peer, null, bare)]);
  return [
    `${tabs} tabs compared with ${tabs} processes of other systems, ${size} run, ${machine.date}`,
    formatMachine(machine),
    'Latency of sequential durable 64-byte writes, and writes per second with 256 in flight. Quorate is measured from the leader’s tab, the only visible one.',
    '',
    ...alignColumns([header, ...rows, rowOf(bare, null, null)]),
  ].join('\n');
}

function rowOf(
  figures: WriteBenchmarkResult,
  peer: WriteBenchmarkResult | null,
  bare: WriteBenchmarkResult | null,
): readonly string[] {
  const { name, elections, latency } = figures;
  const cells = (figure: string, kind: keyof Ratios): readonly string[] => [
    figure,
    ...[peer, bare].map((reference) =>
      reference === null ? '' : ratiosOf(figures, reference)[kind].toFixed(2),
    ),
  ];
  return [
    elections > 0 ? `${name}, ${elections} elections` : name,
    ...cells(formatMs(latency.p50), 'p50'),
    ...cells(formatMs(latency.p95), 'p95'),
    ...cells(formatRate(figures.perSecond), 'perSecond'),
  ];
}

export function formatComparisonJson(figures: SystemComparison): string {
  const pairs = figures.pairs.map(({ ours, peer }) => ({
    ours,
    peer,
    ratios: { peer: ratiosOf(ours, peer), bare: ratiosOf(ours, figures.bare) },
  }));
  return JSON.stringify({ ...figures, pairs }, null, 2);
}
