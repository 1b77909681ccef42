/** A translation of a text table. It may omit any key, at any depth. A function or a list is translated as a whole. */
export type Translation<Table> = Table extends readonly unknown[] | ((...args: never) => unknown)
  ? Table
  : { readonly [Key in keyof Table]?: Translation<Table[Key]> };

/** Returns a translated text table, with the English text for every key that the translation omits. */
/* @__NO_SIDE_EFFECTS__ */
export function withFallback<Table>(
  english: Table,
  translation: NoInfer<Translation<Table>> | undefined,
): Table {
  return merge(english, translation) as Table;
}

function merge(english: unknown, translation: unknown): unknown {
  if (!isTable(english) || !isTable(translation)) return translation ?? english;
  const merged = { ...english };
  for (const key in translation) merged[key] = merge(english[key], translation[key]);
  return merged;
}

function isTable(value: unknown): value is { [key: string]: unknown } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
