/**
 * Returns a top-level function and its doc comment from a formatted source file, or null if the file does not
 * declare it.
 */
export function extractFunction(source: string, name: string): string | null {
  const lines = source.split('\n');
  const declaration = new RegExp(`^(?:export )?(?:async )?function\\*? ${name}\\b`);
  let first = lines.findIndex((line) => declaration.test(line));
  if (first < 0) return null;
  const last = lines.indexOf('}', first);
  while (/^(?:\/\*\*| \*)/.test(lines[first - 1] ?? '')) first -= 1;
  return lines.slice(first, last + 1).join('\n');
}
