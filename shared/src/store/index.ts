export {
  batchOverheadBytes,
  decodeBatchResults,
  encodeBatch,
  isBatchable,
  listEntryOperations,
  maxCommandsPerBatch,
} from './batch.js';
export { maxCachedAnswersPerSession, maxSessions, maxStoreSnapshotBytes } from './bounds.js';
export {
  type ChatValueCounts,
  encodeChatCommand,
} from './chat.js';
export {
  type Command,
  CommandError,
  type CommandResult,
  decodeOperation,
  decodeResult,
  encodeCommandRejection,
  isJson,
  isReadCommand,
  type Json,
  type ReadCommand,
  storeLimits,
  tryDecodeOperation,
} from './command.js';
export {
  formatCommandForDisplay,
  formatCommandText,
  formatValueText,
  parseValueText,
} from './command-text.js';
export {
  describeEntry,
  extractChatMessageFromEntry,
  formatLogEntryText,
  formatOperationText,
} from './entry-contents.js';
export {
  decodeAnswer,
  decodeLogCommand,
  encodeAnswer,
  encodeEnvelope,
  isResultDiscarded,
  mayClientSubmitCommand,
  noOperation,
  type StoreAnswer,
  tryDecodeAnswer,
} from './envelope.js';
export { encodeOperation, isValidUserPath, parseCommand } from './parse-command.js';
export { chooseSessionId } from './sessions.js';
export { SnapshotError } from './snapshot.js';
export { createStore, type Store } from './store.js';
