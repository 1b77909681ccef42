import { selectLanguageTables } from './joining-translations.js';

/** The text files of every language except English, by path. Importing them eagerly makes them one chunk. */
const files = import.meta.glob<object>(['../../**/text.[a-z][a-z].ts', '../../**/*.text.[a-z][a-z].ts'], {
  eager: true,
});

/** Returns all text tables of a language, by the ID that was passed to `defineText`. */
export function getTranslations(code: string) {
  return selectLanguageTables(files, code);
}
