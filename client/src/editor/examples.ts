const folder = '../../../shared/examples/starters/';
const files = import.meta.glob<string>('../../../shared/examples/starters/*.js', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Returns the starter code of a built-in assignment. */
export function readStarter(assignment: string): string {
  const source = files[`${folder}${assignment}.js`];
  if (source === undefined) throw new RangeError(`${assignment} has no starter code`);
  return normaliseLineEndings(source);
}

/** Converts line endings as CodeMirror does, so that a source equals the editor's copy of it. */
export function normaliseLineEndings(source: string): string {
  return source.replace(/\r\n?/g, '\n');
}
