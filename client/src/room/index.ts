export { checkName } from './api/checks.js';
export { Quorate } from './api/quorate.js';
export { RecordedQuorate } from './api/recorded-quorate.js';
export { createDocument, type RoomDocument } from './document/document.js';
export { hostKeyOf, isHostKey } from './document/host-key.js';
export {
  compareVersions,
  InvalidVersionError,
  signFirstVersion,
  type RoomVersion,
  readVersion,
  SignedDocumentSchema,
  type Signer,
  type Verify,
  verifyVersion,
} from './document/signed.js';
export { type StoredAnswers, StoredAnswersSchema, noAnswers } from './orders/kept-answers.js';
export { type ByzantineRecords, ByzantineRecordsSchema, noByzantineRecords } from './orders/kept-lies.js';
export { Room } from './room.js';
export type { PagePort, PersistedRoomState } from './room-options.js';
export { type TabRecord, TabRecordSchema } from './tabs/roster.js';
