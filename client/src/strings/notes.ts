import { computed } from '@preact/signals';
import { koreanStringsBundle } from './language.js';
import { protocolNotesEn } from './notes.en.js';
import type { EventSentenceFormatters } from './sentence.js';

/**
 * The sentences, in the current language, with which the event log explains a protocol's decisions, such as a
 * rejected vote. They are kept apart from the other UI text so that they load lazily.
 */
export const noteSentences = computed<EventSentenceFormatters>(
  () => koreanStringsBundle.value?.protocolNotesKo ?? protocolNotesEn,
);
