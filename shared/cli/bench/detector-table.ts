import { formatMarkdownTable } from '../output.js';

export type DetectionTimes = {
  readonly suspectedMs: readonly number[];
  readonly trustedMs: readonly number[];
  /** Mean number of other nodes that a frozen tab wrongly suspects after it resumes. */
  readonly accusations: number;
};

export type DetectorBenchRow = {
  readonly condition: string;
  readonly detector: string;
  readonly closed: DetectionTimes;
  readonly killed: DetectionTimes;
  readonly frozen: DetectionTimes;
  /** False suspicions per hour, or null if the observation was too short to measure them. */
  readonly falsePerHour: number | null;
  readonly framesPerSecond: number;
};

const columns = [
  'condition',
  'detector',
  'closed, ms',
  'killed, ms',
  'trusted after a thaw, ms',
  'suspicions by the thawed node',
  'false suspicions per hour',
  'messages per second per tab',
] as const;

/** Formats the results as a Markdown table. Times are shown as mean / 95th percentile. */
export function formatDetectorTable(rows: readonly DetectorBenchRow[]): string {
  const lines = rows.map((row) => [
    row.condition,
    row.detector,
    meanAndP95(row.closed.suspectedMs),
    meanAndP95(row.killed.suspectedMs),
    meanAndP95(row.frozen.trustedMs),
    row.frozen.accusations.toFixed(1),
    row.falsePerHour?.toFixed(1) ?? '-',
    row.framesPerSecond.toFixed(1),
  ]);
  return formatMarkdownTable(columns, lines);
}

function meanAndP95(times: readonly number[]): string {
  const seen = times.filter(Number.isFinite);
  if (seen.length === 0) return 'never';
  const sorted = seen.toSorted((a, b) => a - b);
  const mean = seen.reduce((sum, time) => sum + time, 0) / seen.length;
  const p95 = sorted[Math.ceil(sorted.length * 0.95) - 1] ?? mean;
  const missed = times.length - seen.length;
  return `${mean.toFixed(0)} / ${p95.toFixed(0)}${missed === 0 ? '' : `, ${missed} of ${times.length} never`}`;
}
