export { formatDateTime, formatTimeOfDay } from '../ui/text/format-time.js';
export { language, restoreLanguage } from '../ui/text/language.js';
export { formatNumber, markUpNodeName, markUpUserText, parseSentenceMarkup } from '../ui/text/sentence.js';
export type { PollTopicText } from './polls.en.js';
export { runStrings } from './run-strings.js';
export { strings } from './text.js';
