export type { SessionNews, WatchEvent } from './belongings.js';
export { answersMax, storeSnapshotBytesMax } from './bounds.js';
export { encodeSaid, type Said, saidBy, type Tally } from './chat.js';
export {
  type Command,
  CommandError,
  type CommandResult,
  decodeOperation,
  decodeResult,
  encodeRefusal,
  isJson,
  isLook,
  isWatch,
  type Json,
  type Look,
  type Owner,
  type PlainCommand,
  readOperation,
  storeLimits,
  type Watched,
} from './command.js';
export {
  type Answer,
  decodeAnswer,
  decodeLogCommand,
  type Envelope,
  encodeAnswer,
  encodeEnvelope,
  encodeOpenSession,
  isList,
  isOwnCommand,
  isResultDiscarded,
  type LogCommand,
  readAnswer,
} from './envelope.js';
export { queueEntryPrefix, queuePaths } from './reserved-paths.js';
export { SnapshotError } from './snapshot.js';
export { createStore, type Store } from './store.js';
export { encodeOperation, isTypedPath, parseCommand } from './submitted.js';
export { type ExpiryClaim, encodeClaim, isClaim, renewal } from './upkeep.js';
export { commandText, readValue, valueText, wordsOf, writtenIn } from './words.js';
