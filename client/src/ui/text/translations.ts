import { selectLanguageTables } from './joining-translations.js';

/** The default export of a Markdown file such as `en.md`. */
export type Prose = { readonly id: string; readonly content: object };

/** The text files of every language except English, by path. Importing them eagerly makes them one chunk. */
const files = import.meta.glob<object>(['../../**/text.[a-z][a-z].ts', '../../**/*.text.[a-z][a-z].ts'], {
  eager: true,
});
const proseFiles = import.meta.glob<Prose>(['../../**/[a-z][a-z].md', '!**/en.md'], {
  eager: true,
  import: 'default',
});

/** Returns all text tables of a language, by the ID that was passed to `defineText`. */
export function getTranslations(code: string): { readonly [id: string]: unknown } {
  const prose = Object.entries(proseFiles)
    .filter(([path]) => path.endsWith(`/${code}.md`))
    .map(([, { id, content }]) => [id, content]);
  return { ...selectLanguageTables(files, code), ...Object.fromEntries(prose) };
}
