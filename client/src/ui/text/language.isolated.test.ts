import { Signal } from '@preact/signals';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { joiningText } from '../../classroom/home/text.js';
import { inspectorText } from '../../workbench/inspector/text.js';
import {
  completeTranslations,
  deferTranslations,
  defineText,
  language,
  languageCodes,
  languageError,
  languages,
  setLanguage,
} from './language.js';

const textFiles = import.meta.glob<object>(['../../**/text.ts', '../../**/*.text.ts'], { eager: true });
const tables = Object.entries(textFiles).flatMap(([file, exports]) =>
  Object.entries(exports).flatMap(([name, table]) =>
    table instanceof Signal ? [{ name: `${file}: ${name}`, table }] : [],
  ),
);

/** Lists the key path of every entry in a table. */
function keyPaths(value: unknown, path: string): readonly string[] {
  if (typeof value !== 'object' || value === null) return [path];
  return Object.entries(value).flatMap(([key, each]) => keyPaths(each, `${path}/${key}`));
}

const allKeyPaths = () => tables.flatMap(({ name, table }) => keyPaths(table.value, name));

afterEach(async () => {
  vi.restoreAllMocks();
  await setLanguage('en');
});

describe('UI text', () => {
  it.each(languageCodes)('has every table, with the same keys as in English, in "%s"', async (code) => {
    const english = allKeyPaths();
    expect(english).not.toEqual([]);
    await setLanguage(code);
    expect(language.value).toBe(code);
    expect(allKeyPaths()).toEqual(english);
  });

  it('throws when a table without a translation is read', async () => {
    const text = defineText('untranslated', { title: 'Title' });
    expect(text.value.title).toBe('Title');
    await setLanguage('ko');
    expect(() => text.value).toThrow('no text.ko.ts file exports "untranslated"');
  });

  it('keeps the current language and reports an error if another fails to load', async () => {
    vi.spyOn(console, 'warn').mockImplementation(() => undefined);
    vi.doMock('./translations.js', () => Promise.reject(new Error('offline')));
    await setLanguage('ko');
    expect([language.value, languageError.value]).toEqual(['en', languages.ko.loadError]);
    vi.doUnmock('./translations.js');
    await setLanguage('ko');
    expect([language.value, languageError.value]).toEqual(['ko', null]);
  });

  it('loads only the translations for joining a room until completeTranslations is called', async () => {
    const areTranslated = () => [joiningText, inspectorText].map(({ value }) => /[가-힣]/.test(value.title));
    deferTranslations();
    await setLanguage('ko');
    expect(areTranslated()).toEqual([true, false]);
    await completeTranslations();
    expect(areTranslated()).toEqual([true, true]);
  });

  it('uses the language that was selected last, even if an earlier one loads later', async () => {
    await Promise.all([setLanguage('ko'), setLanguage('en')]);
    expect(language.value).toBe('en');
  });
});
