export { formatCommandText, formatValueText, parseValueText } from './command-text.js';
export {
  describeEntry,
  extractChatMessageFromEntry,
  formatCommandForDisplay,
  formatLogEntryText,
  formatOperationText,
} from './entry-contents.js';
export { encodeOperation, isValidUserPath, parseCommand } from './parse-command.js';
export { SnapshotError } from './snapshot.js';
export { createStore, type Store } from './store.js';
