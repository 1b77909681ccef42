export { maxCachedAnswers, maxStoreSnapshotBytes } from './bounds.js';
export { type ChatMessage, chatMessageOfEntry, encodeChatCommand, type ValueTally } from './chat.js';
export {
  type BasicCommand,
  type Command,
  CommandError,
  type CommandResult,
  decodeOperation,
  decodeResult,
  type EphemeralOwner,
  encodeRefusal,
  isJson,
  isReadCommand,
  isWatch,
  type Json,
  type ReadCommand,
  storeLimits,
  tryDecodeOperation,
  type WatchKind,
} from './command.js';
export { commandText, describeEntry, entryText, parseValueText, valueText } from './command-text.js';
export {
  type CommandEnvelope,
  decodeAnswer,
  decodeLogCommand,
  encodeAnswer,
  encodeEnvelope,
  encodeOpenSession,
  isEncodedList,
  isOwnCommand,
  isResultDiscarded,
  type LogCommand,
  type StoreAnswer,
  tryDecodeAnswer,
} from './envelope.js';
export { queueEntryPrefix, queuePaths } from './reserved-paths.js';
export { type ExpiryClaim, encodeExpiryClaim, isExpiryClaim, sessionRenewal } from './session-operations.js';
export type { SessionUpdate, WatchEvent } from './session-resources.js';
export { SnapshotError } from './snapshot.js';
export { createStore, type Store } from './store.js';
export { encodeOperation, isUserPath, parseCommand } from './submitted.js';
