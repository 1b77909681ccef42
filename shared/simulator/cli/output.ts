import { formatResults } from './results.js';

export type TableRow = readonly (string | number)[];

/** Formats a Markdown table. */
export function formatMarkdownTable(columns: readonly string[], rows: readonly TableRow[]): string {
  return formatResults([columns, ...rows]);
}

/** Overwrites the progress line, if stderr is a terminal. An empty text clears the line. */
export function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text}`);
}
