export { checkName } from './api/checks.js';
export { Quorate } from './api/quorate.js';
export { RecordedQuorate } from './api/recorded-quorate.js';
export { createDocument, type RoomDocument } from './document/document.js';
export { hostKeyOf, isHostKey } from './document/host-key.js';
export {
  compareVersions,
  InvalidVersionError,
  type RoomVersion,
  readVersion,
  SignedDocumentSchema,
  type Signer,
  signFirstVersion,
  type Verify,
  verifyVersion,
} from './document/signed.js';
export {
  type ByzantineRecords,
  ByzantineRecordsSchema,
  noByzantineRecords,
} from './remote-commands/byzantine-records.js';
export { noAnswers, type StoredAnswers, StoredAnswersSchema } from './remote-commands/stored-answers.js';
export { Room } from './room.js';
export type { PagePort, PersistedRoomState } from './room-options.js';
export { type TabRecord, TabRecordSchema } from './tabs/roster.js';
