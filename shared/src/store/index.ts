export { maxCachedAnswersPerSession, maxStoreSnapshotBytes } from './bounds.js';
export {
  type ChatMessage,
  type ChatValueCounts,
  encodeChatCommand,
  extractChatMessageFromEntry,
} from './chat.js';
export {
  type BasicStoreCommand,
  type Command,
  CommandError,
  type CommandResult,
  decodeOperation,
  decodeResult,
  type EphemeralOwner,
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
  describeEntry,
  formatCommandForDisplay,
  formatCommandText,
  formatLogEntryText,
  formatValueText,
  parseValueText,
} from './command-text.js';
export {
  type CommandEnvelope,
  decodeAnswer,
  decodeLogCommand,
  encodeAnswer,
  encodeEnvelope,
  encodeOpenSession,
  isMessagePackArray,
  isResultDiscarded,
  type LogCommand,
  mayClientSubmitCommand,
  type StoreAnswer,
  tryDecodeAnswer,
} from './envelope.js';
export { getQueueEntryPrefix, reservedQueuePaths } from './reserved-paths.js';
export {
  encodeSessionExpiryClaim,
  isSessionExpiryClaim,
  type SessionExpiryClaim,
  sessionRenewalOperation,
} from './session-operations.js';
export type { SessionUpdate, WatchEvent } from './session-resources.js';
export { SnapshotError } from './snapshot.js';
export { createStore, type Store } from './store.js';
export { encodeOperation, isValidUserPath, parseCommand } from './submitted.js';
