import process from 'node:process';

/** A benchmark's report in both output formats. */
export type BenchReport = { readonly text: string; readonly json: string };

/** Writes progress to stderr, so that stdout contains only the report. */
export function log(text: string): void {
  process.stderr.write(`${text}\n`);
}
