import { computed } from '@preact/signals';
import { en, type Strings } from './en.js';
import { koreanStringsBundle } from './language.js';

export { formatDateTime, formatTimeOfDay } from './format-time.js';
export { language, loadKorean, restoreLanguage, setLanguage } from './language.js';
export { noteSentences } from './notes.js';
export type { PollTopicText } from './polls.en.js';
export type { ProtocolText } from './protocol-text.en.js';
export { runStrings } from './run-strings.js';
export { formatNumber, markUpNodeName, markUpUserText, parseSentenceMarkup } from './sentence.js';

/**
 * The UI text in the current language. A view that reads this signal re-renders when the language changes.
 */
export const strings = computed<Strings>(() => koreanStringsBundle.value?.ko ?? en);
export { networkCheckStrings } from './network-check-strings.js';
