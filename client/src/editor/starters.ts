import { normaliseLineEndings } from './assignments.js';

const folder = '../../../shared/protocols/examples/starters/';
const english = import.meta.glob<string>('../../../shared/protocols/examples/starters/*.js', {
  query: '?raw',
  import: 'default',
  eager: true,
});
/** Each file is a chunk of its own. In its language's chunk, every tab of a cluster would download it. */
const translations = import.meta.glob<string>('../../../shared/protocols/examples/starters/*/*.js', {
  query: '?raw',
  import: 'default',
});

/** Returns the starter code of a built-in assignment, with English comments. */
export function readStarter(assignment: string): string {
  const source = english[`${folder}${assignment}.js`];
  if (source === undefined) throw new RangeError(`${assignment} has no starter code`);
  return normaliseLineEndings(source);
}

/** Resolves to the starter code with its comments in a language, or in English if it has no such translation. */
export async function loadStarter(assignment: string, language: string): Promise<string> {
  const load = translations[`${folder}${language}/${assignment}.js`];
  return load === undefined ? readStarter(assignment) : normaliseLineEndings(await load());
}
