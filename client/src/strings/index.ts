export { formatDateTime, formatTimeOfDay } from '../ui/text/format-time.js';
export { language, restoreLanguage } from '../ui/text/language.js';
export { formatNumber, markUpNodeName, markUpUserText, parseSentenceMarkup } from '../ui/text/sentence.js';
export { noteSentences } from './notes.js';
export type { PollTopicText } from './polls.en.js';
export type { ProtocolText } from './protocol-text.en.js';
export { runStrings } from './run-strings.js';
export { strings } from './text.js';
