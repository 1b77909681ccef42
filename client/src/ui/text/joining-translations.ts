/** The translation files for the screens that a tab shows before it has joined a room. */
const files = import.meta.glob<object>(
  [
    '../../workbench/{actions,frame,stores}/text.[a-z][a-z].ts',
    '../../classroom/home/text.[a-z][a-z].ts',
    './common.text.[a-z][a-z].ts',
  ],
  { eager: true },
);

/** Returns a language's text tables for joining a room, keyed by the ID that was passed to `defineText`. */
export function getTranslations(code: string) {
  return selectLanguageTables(files, code);
}

/**
 * Returns the text tables of one language. `modules` maps the path of each translation file to its exports.
 */
export function selectLanguageTables(
  modules: { readonly [path: string]: object },
  code: string,
): { readonly [id: string]: unknown } {
  const tables = Object.entries(modules).flatMap(([path, exports]) =>
    path.endsWith(`.${code}.ts`) ? Object.entries(exports) : [],
  );
  return Object.fromEntries(tables);
}
