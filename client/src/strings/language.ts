import { computed, signal } from '@preact/signals';
import { loadPreference, savePreference } from '../preferences.js';

export type Language = 'en' | 'ko';

const storageKey = 'quorate.language';

/** The Korean text bundle while Korean is selected, otherwise null. English is always loaded. */
export const koreanStringsBundle = signal<typeof import('./korean.js') | null>(null);

/** The current UI language. Change it with `setLanguage`. */
export const language = computed<Language>(() => (koreanStringsBundle.value === null ? 'en' : 'ko'));

/** Selects the UI language and stores the choice. The page switches once the text has loaded. */
export async function setLanguage(next: Language): Promise<void> {
  savePreference(storageKey, next);
  await applyLanguage(next);
}

/** Applies the stored language choice, or the browser's language if none is stored. */
export async function restoreLanguage(): Promise<void> {
  const stored = loadPreference(storageKey);
  const isKorean = stored === null ? navigator.language.toLowerCase().startsWith('ko') : stored === 'ko';
  await applyLanguage(isKorean ? 'ko' : 'en');
}

export function loadKorean(): Promise<typeof import('./korean.js')> {
  return import('./korean.js');
}

async function applyLanguage(next: Language): Promise<void> {
  try {
    koreanStringsBundle.value = next === 'ko' ? await loadKorean() : null;
  } catch (cause) {
    // The message is in Korean because only a user who selected Korean can see it.
    throw new Error(
      '한국어를 불러오지 못했습니다. 서버가 업데이트되었거나 응답하지 않습니다. 서버가 켜져 있을 때 이 탭을 새로고침하세요.',
      { cause },
    );
  }
}
