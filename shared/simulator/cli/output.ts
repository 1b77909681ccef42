import { readFileSync, writeFileSync } from 'node:fs';

export type TableRow = readonly (string | number)[];

/** The rows of a table of results, of which the first is the header. */
export type ResultTable = readonly (readonly (string | number)[])[];

/** The documentation site renders the tables in this file. npm runs its scripts in the repository's root. */
const resultsFile = 'docs/results.json';

/** Returns the saved tables by name. */
export function readResults(): Readonly<Record<string, ResultTable>> {
  return JSON.parse(readFileSync(resultsFile, 'utf8'));
}

/** Replaces the named tables. Each row is written on one line, so that the file and its diffs are readable. */
export function saveResults(tables: Readonly<Record<string, ResultTable>>): void {
  const json = JSON.stringify({ ...readResults(), ...tables }, null, 2);
  writeFileSync(resultsFile, `${json.replaceAll(/\n {6}|\n {4}(?=\])/g, ' ')}\n`);
}

/** Formats a table as Markdown. */
export function formatResults([header = [], ...rows]: ResultTable): string {
  return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** Formats a Markdown table. */
export function formatMarkdownTable(columns: readonly string[], rows: readonly TableRow[]): string {
  return formatResults([columns, ...rows]);
}

/** Overwrites the progress line, if stderr is a terminal. An empty text clears the line. */
export function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text}`);
}
