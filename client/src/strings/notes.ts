import { defineText } from '../ui/text/language.js';
import type { EventSentenceFormatters } from '../ui/text/sentence.js';
import { protocolNotesEn } from './notes.en.js';

/**
 * The sentences, in the current language, with which the event log explains a protocol's decisions, such as a
 * rejected vote. They are kept apart from the other UI text so that they load lazily.
 */
export const noteSentences = defineText<EventSentenceFormatters>('notes', protocolNotesEn);
