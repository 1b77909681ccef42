import { computed, signal } from '@preact/signals';
import { type Translation, withFallback } from '@quorate/runtime/util';
import { koreanValues } from './example-values.ko.js';
import { type LanguageCode, language, languageCodes } from './language.js';

const englishValues = {
  pizza: 'pizza',
  tea: 'tea',
  soup: 'soup',
  rice: 'rice',
  bulgogi: 'bulgogi',
  kimbap: 'kimbap',
  hello: 'hello',
  lunch: 'lunch?',
  red: 'red',
};
export type ExampleValues = typeof englishValues;

/** Every language is bundled, because a page may need another page's values before its translations have loaded. */
const translations: { readonly [Code in LanguageCode]?: Translation<ExampleValues> } = {
  ko: koreanValues satisfies ExampleValues,
};

const valuesByLanguage = new Map(
  languageCodes.map((code) => [code, withFallback(englishValues, translations[code])]),
);

/** The language of the example values in the room's lesson, or undefined if this page shows none. */
export const lessonLanguage = signal<LanguageCode | undefined>(undefined);

/** Returns the words on the room's Submit buttons. */
export const presetSource = signal<() => readonly string[] | undefined>(() => undefined);

/** In a room, it follows the Submit buttons and not the page, so that a value has the same name on every screen. */
export const exampleLanguage = computed((): LanguageCode => {
  const presets = presetSource.value();
  if (lessonLanguage.value !== undefined || presets === undefined)
    return lessonLanguage.value ?? language.value;
  const [code] = [...valuesByLanguage].find(([, { pizza }]) => presets.includes(pizza)) ?? [];
  return code ?? (/[가-힣]/.test(presets.join()) ? 'ko' : 'en');
});

/** The commands and messages that lessons and labs submit. */
export const exampleValues = computed(() => valuesByLanguage.get(exampleLanguage.value) ?? englishValues);

/** Returns an example value in every language. */
export function listTranslations(name: keyof ExampleValues): readonly string[] {
  return [...valuesByLanguage.values()].map((values) => values[name]);
}

const namesByValue = new Map(
  [...valuesByLanguage.values()].flatMap((values) =>
    Object.entries(values).map(([name, value]) => [value, name] as const),
  ),
);

/** Returns the key of an example value in any language, or undefined for any other text. */
export function findExampleName(value: string): string | undefined {
  return namesByValue.get(value);
}
