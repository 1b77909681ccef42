import { computed, signal } from '@preact/signals';
import { recall, remember } from '../choices.js';

export type Language = 'en' | 'ko';

const storageKey = 'quorate.language';

/** The texts in Korean, where that is the language of the screen. English is always there. */
export const korean = signal<typeof import('./korean.js') | null>(null);

/** The language of the screen; set it with `setLanguage`. */
export const language = computed<Language>(() => (korean.value === null ? 'en' : 'ko'));

/** Chooses a language, and remembers it. The screen changes once the texts are loaded. */
export async function setLanguage(next: Language): Promise<void> {
  remember(storageKey, next);
  await show(next);
}

/** Shows the language that was chosen last, or the browser's. */
export async function restoreLanguage(): Promise<void> {
  const kept = recall(storageKey);
  const isKorean = kept === null ? navigator.language.toLowerCase().startsWith('ko') : kept === 'ko';
  await show(isKorean ? 'ko' : 'en');
}

export function loadKorean(): Promise<typeof import('./korean.js')> {
  return import('./korean.js');
}

async function show(next: Language): Promise<void> {
  try {
    korean.value = next === 'ko' ? await loadKorean() : null;
  } catch (cause) {
    // Said in Korean to whoever asks for it.
    throw new Error(
      '한국어를 불러오지 못했습니다. 서버가 업데이트되었거나 응답하지 않습니다. 서버가 켜져 있을 때 이 탭을 새로고침하세요.',
      { cause },
    );
  }
}
