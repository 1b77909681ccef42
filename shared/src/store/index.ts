export type { SessionUpdate, WatchEvent } from './belongings.js';
export { maxCachedAnswers, maxStoreSnapshotBytes } from './bounds.js';
export { encodeChatCommand, type ChatMessage, chatMessageOfEntry, type ValueTally } from './chat.js';
export {
  type Command,
  CommandError,
  type CommandResult,
  decodeOperation,
  decodeResult,
  encodeRefusal,
  isJson,
  isReadCommand,
  isWatch,
  type Json,
  type ReadCommand,
  type EphemeralOwner,
  type BasicCommand,
  tryDecodeOperation,
  storeLimits,
  type WatchKind,
} from './command.js';
export {
  type StoreAnswer,
  decodeAnswer,
  decodeLogCommand,
  type CommandEnvelope,
  encodeAnswer,
  encodeEnvelope,
  encodeOpenSession,
  isEncodedList,
  isOwnCommand,
  isResultDiscarded,
  type LogCommand,
  tryDecodeAnswer,
} from './envelope.js';
export { queueEntryPrefix, queuePaths } from './reserved-paths.js';
export { SnapshotError } from './snapshot.js';
export { createStore, type Store } from './store.js';
export { encodeOperation, isUserPath, parseCommand } from './submitted.js';
export { type ExpiryClaim, encodeExpiryClaim, isExpiryClaim, sessionRenewal } from './upkeep.js';
export { commandText, parseValueText, valueText, entryText, describeEntry } from './words.js';
