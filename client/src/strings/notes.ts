import { computed } from '@preact/signals';
import { korean } from './language.js';
import { notesEn } from './notes.en.js';
import type { Notes } from './sentence.js';

/**
 * The sentence for each protocol note code, in the current language. It is separate from `strings` because
 * only lazily loaded screens need it.
 */
export const notes = computed<Notes>(() => korean.value?.notesKo ?? notesEn);
