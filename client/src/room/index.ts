export { checkName } from './api/checks.js';
export { Quorate } from './api/quorate.js';
export { RecordedQuorate } from './api/recorded-quorate.js';
export { createDocument, type RoomDocument } from './document/document.js';
export { hostKeyOf, isHostKey } from './document/host-key.js';
export {
  compareVersions,
  ForgedError,
  foundRoom,
  type RoomVersion,
  readVersion,
  SignedDocumentSchema,
  type Signer,
  type Verify,
  verifyVersion,
} from './document/signed.js';
export { type KeptAnswers, KeptAnswersSchema, noAnswers } from './orders/kept-answers.js';
export { type KeptLies, KeptLiesSchema, noLies } from './orders/kept-lies.js';
export { Room } from './room.js';
export type { PagePort, ToKeep } from './room-options.js';
export { type TabRecord, TabRecordSchema } from './tabs/roster.js';
