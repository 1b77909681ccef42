import { computed } from '@preact/signals';
import { en, type Strings } from './en.js';
import { korean } from './language.js';

export { language, loadKorean, restoreLanguage, setLanguage } from './language.js';
export { notes } from './notes.js';
export type { ProtocolText } from './protocol-words.en.js';
export type { PollTopicText } from './questions.en.js';
export { runStrings } from './run-strings.js';
export { markName, formatNumber, splitSentence, markQuote } from './sentence.js';
export { formatTimeOfDay, formatDateTime } from './when.js';

/**
 * The UI text in the current language. A view that reads this signal re-renders when the language changes.
 */
export const strings = computed<Strings>(() => korean.value?.ko ?? en);
export { networkCheckStrings } from './check-strings.js';
