import process from 'node:process';
import type { MachineInfo } from './browser.js';

/** A benchmark's report in both output formats. */
export type BenchReport = { readonly text: string; readonly json: string };

/** Writes progress to stderr, so that stdout contains only the report. */
export function log(text: string): void {
  process.stderr.write(`${text}\n`);
}

export type StorageSetup = 'opfs' | 'indexeddb';

export const storageSetupLabels = {
  opfs: 'http://localhost, OPFS',
  indexeddb: 'plain http, IndexedDB',
} as const;

/** One row of a benchmark report. `met` is null if the row has no target. */
export type ReportRow = {
  readonly name: string;
  readonly figure: string;
  readonly details: string;
  readonly ratio: string;
  readonly target: string;
  readonly met: boolean | null;
};

/** Formats the rows as a table that shows each result beside its target. */
export function formatReportRows(lines: readonly ReportRow[]): readonly string[] {
  const verdict = { true: 'met', false: 'MISSED', null: '' };
  return alignColumns([
    ['', 'result', '', 'ratio', 'target', ''],
    ...lines.map(({ name, figure, details, ratio, target, met }) => [
      name,
      figure,
      details,
      ratio,
      target,
      verdict[`${met}`],
    ]),
  ]);
}

/** Pads the cells so that the columns line up, and returns one string per row. */
export function alignColumns(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}

export const formatMs = (ms: number): string => `${ms < 100 ? ms.toFixed(1) : Math.round(ms)} ms`;
export const formatPercent = (share: number): string => `${Math.round(100 * share)} %`;
export const formatRate = (count: number): string => `${Math.round(count).toLocaleString('en-US')}/s`;

/** Describes the benchmark machine in one line. */
export function formatMachine({
  browser,
  cores,
  cpu,
  memoryGiB,
  system,
  node,
  loadBefore,
}: MachineInfo): string {
  return `${browser} on ${cores} cores (${cpu}), ${memoryGiB} GiB, ${system}, Node ${node}; load before ${loadBefore.toFixed(2)}`;
}

/** Builds a report that starts with a description of the machine. */
export function createReport(
  figures: { readonly machine: MachineInfo; readonly [name: string]: unknown },
  lines: readonly string[],
): BenchReport {
  const head = `${figures.machine.date}, ${formatMachine(figures.machine)}`;
  return { text: [head, '', ...lines].join('\n'), json: JSON.stringify(figures) };
}
