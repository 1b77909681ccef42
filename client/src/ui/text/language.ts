import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { loadPreference, overridePreference, savePreference } from '../../preferences.js';

/*
 * UI text lives beside the code that shows it, in one file per language:
 *
 *   text.ts      export const leasesText = defineText('leases', { title: 'Leases' });
 *   text.ko.ts   export const leases: typeof leasesText.value = { title: '리스' };
 *
 * A folder with several tables names them NAME.text.ts and NAME.text.ko.ts. English is bundled with the code
 * that imports it. The other languages are loaded lazily, in a small chunk for joining a room and a large one
 * for everything else, so their files import only types from the English ones.
 */

type Translations = {
  /** The text tables of one language, by the ID that was passed to `defineText`. */
  readonly tables: { readonly [id: string]: unknown };
  /** Whether these are only the tables that joining a room needs. */
  readonly isPartial: boolean;
};

type Language = {
  /** The language's name, written in that language like the other strings here. */
  readonly name: string;
  /** Tooltip of the button that switches to this language. */
  readonly switchTitle: string;
  /** BCP 47 tag for formatting dates and times. */
  readonly locale: string;
  /** The message for when the translations fail to load. Every language except English needs it. */
  readonly loadError?: string;
};

/** The UI languages by ISO 639-1 code, in the order in which the language button cycles through them. */
export const languages = {
  en: { name: 'English', switchTitle: 'Show in English', locale: 'en-GB' },
  ko: {
    name: '한국어',
    switchTitle: '한국어로 보기',
    locale: 'ko',
    loadError:
      '한국어를 불러오지 못했습니다. 서버가 업데이트되었거나 응답하지 않습니다. 서버가 켜져 있을 때 이 탭을 새로고침하세요.',
  },
} satisfies { readonly [code: string]: Language };

export type LanguageCode = keyof typeof languages;
export const languageCodes = Object.keys(languages) as readonly LanguageCode[];

const storageKey = 'quorate.language';
const current = signal<{ readonly code: LanguageCode; readonly translations: Translations | null }>({
  code: 'en',
  translations: null,
});
let lastRequested: LanguageCode = 'en';
let isDeferred = false;

/** The current UI language. Change it with `setLanguage`. */
export const language = computed(() => current.value.code);

/** The language that the language button switches to. */
export const nextLanguage = computed(() => languageCodes[languageCodes.indexOf(language.value) + 1] ?? 'en');

/** The message to show if the most recently selected language failed to load, otherwise null. */
export const languageError = signal<string | null>(null);

/**
 * Defines a table of English text and returns a signal of that table in the current language. Each translation
 * is exported under the name `id`, which must be unique in the client.
 */
/* @__NO_SIDE_EFFECTS__ */
export function defineText<Table extends object>(id: string, english: Table): ReadonlySignal<Table> {
  return computed(() => {
    const { code, translations } = current.value;
    if (translations === null) return english;
    if (id in translations.tables) return translations.tables[id] as Table;
    // The page remains usable if the remaining tables fail to load.
    if (translations.isPartial) return english;
    throw new Error(`no text.${code}.ts file exports "${id}"`);
  });
}

/** Selects the UI language and stores the choice. The page switches once the text has loaded. */
export function setLanguage(code: LanguageCode): Promise<void> {
  savePreference(storageKey, code);
  return applyLanguage(code);
}

/** Applies a language to this page only, whatever the user's choice. An unknown code selects English. */
export function overrideLanguage(code: string): Promise<void> {
  overridePreference(storageKey, code);
  return restoreLanguage();
}

/** Applies the stored language choice, or the browser's language if none is stored. */
export function restoreLanguage(): Promise<void> {
  const preferred = loadPreference(storageKey) ?? navigator.language.toLowerCase().split('-')[0];
  return applyLanguage(languageCodes.find((code) => code === preferred) ?? 'en');
}

/** Applies the language that the user selects in other tabs of this browser. Returns an unsubscribe function. */
export function followStoredLanguage(): () => void {
  const onStorage = ({ key }: StorageEvent): void => {
    if (key === storageKey) void restoreLanguage();
  };
  addEventListener('storage', onStorage);
  return () => removeEventListener('storage', onStorage);
}

/** Limits the page to the translations that joining a room needs, until `completeTranslations` is called. */
export function deferTranslations(): void {
  isDeferred = true;
}

/**
 * Loads the rest of the current language. Await it before showing lazily loaded screens. A failure is reported
 * in `languageError`.
 */
export function completeTranslations(): Promise<void> {
  isDeferred = false;
  return applyLanguage(lastRequested);
}

/** Downloads all translations. Call it early, so that the user can switch after the server has gone offline. */
export function loadTranslations() {
  return import('./translations.js');
}

/** Returns the result of `read` in each language. The page's language does not change. */
export async function readInEachLanguage<Result>(read: () => Result): Promise<readonly Result[]> {
  const { getTranslations } = await loadTranslations();
  const shown = current.peek();
  return batch(() => {
    try {
      return languageCodes.map((code) => {
        const translations = code === 'en' ? null : { tables: getTranslations(code), isPartial: false };
        current.value = { code, translations };
        return read();
      });
    } finally {
      current.value = shown;
    }
  });
}

function loadJoiningTranslations() {
  return import('./joining-translations.js');
}

async function applyLanguage(code: LanguageCode): Promise<void> {
  lastRequested = code;
  languageError.value = null;
  let translations: Translations | null = null;
  if (code !== 'en') {
    try {
      const isPartial = isDeferred;
      const { getTranslations } = await (isPartial ? loadJoiningTranslations() : loadTranslations());
      translations = { tables: getTranslations(code), isPartial };
    } catch (cause) {
      console.warn(`The language "${code}" could not be loaded:`, cause);
      languageError.value = languages[code].loadError;
      return;
    }
  }
  if (code === lastRequested) current.value = { code, translations };
}
