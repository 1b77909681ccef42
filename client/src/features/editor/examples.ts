const folder = '../../../../shared/examples/';
const files = import.meta.glob<string>('../../../../shared/examples/**/*.{js,ts}', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Returns the content of a starter or reference solution, given its path within `shared/examples`. */
export function readExample(file: string): string {
  const source = files[folder + file];
  if (source === undefined) throw new RangeError(`there is no example ${file}`);
  return normaliseLineEndings(source);
}

/** Converts line endings as CodeMirror does, so that a source equals the editor's copy of it. */
export function normaliseLineEndings(source: string): string {
  return source.replace(/\r\n?/g, '\n');
}
