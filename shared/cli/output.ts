export type TableRow = readonly (string | number)[];

/** Formats a Markdown table, which can be pasted into the documentation. */
export function formatMarkdownTable(columns: readonly string[], rows: readonly TableRow[]): string {
  return [columns, columns.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** Overwrites the progress line, if stderr is a terminal. An empty text clears the line. */
export function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text}`);
}
