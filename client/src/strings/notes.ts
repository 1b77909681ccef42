import { computed } from '@preact/signals';
import { koreanStringsBundle } from './language.js';
import { protocolNotesEn } from './notes.en.js';
import type { NoteSentencesByCode } from './sentence.js';

/**
 * The sentences, in the current language, for the explanatory notes that protocols add to the trace. They are
 * separate from `strings` because only lazily loaded screens need them.
 */
export const noteSentences = computed<NoteSentencesByCode>(
  () => koreanStringsBundle.value?.protocolNotesKo ?? protocolNotesEn,
);
