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
  type BasicStoreCommand,
  type Command,
  CommandError,
  type CommandResult,
  decodeOperation,
  decodeResult,
  encodeCommandRejection,
  isEncodedWatchCommand,
  isJson,
  isReadCommand,
  type Json,
  type ReadCommand,
  storeLimits,
  tryDecodeOperation,
  type WatchKind,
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
  encodeOpenSession,
  getImplicitSessionId,
  isMessagePackArray,
  isResultDiscarded,
  mayClientSubmitCommand,
  type StoreAnswer,
  tryDecodeAnswer,
} from './envelope.js';
export { encodeOperation, isValidUserPath, parseCommand } from './parse-command.js';
export {
  encodeSessionExpiryClaim,
  isSessionExpiryClaim,
  sessionRenewalOperation,
} from './session-operations.js';
export type { SessionUpdate } from './session-resources.js';
export { SnapshotError } from './snapshot.js';
export { createStore, type Store } from './store.js';
