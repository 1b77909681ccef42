export { Admission, verifyPolicy } from './admission/admission.js';
export { StoredMembersSchema } from './admission/admitted-members.js';
export { promisify } from './api/async-commands.js';
export { createConsoleApi } from './api/console.js';
export { Quorate } from './api/quorate.js';
export { ByzantineRecordsSchema, emptyByzantineRecords } from './byzantine/byzantine-records.js';
export { createRoomDocument, type RoomDocument } from './document/document.js';
export { getHostFingerprint, isValidHostFingerprint } from './document/host-key.js';
export { WordingSchema } from './document/lesson.js';
export {
  compareDocumentVersions,
  decodeDocumentVersion,
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  SignedDocumentSchema,
  type Signer,
  verifyDocumentSignatures,
} from './document/signed.js';
export { countSpares, spareNames } from './document/spares.js';
export { emptyStoredGroups, StoredGroupsSchema } from './replication/group-report.js';
export { Room } from './room.js';
export type { PageEnvironment, SpareLaunch } from './room-options.js';
export { RoomSignals } from './room-signals.js';
export {
  emptyStoredAnswers,
  emptyStoredRecovery,
  type PersistedRoomState,
  StoredPollAnswersSchema,
  StoredRecoverySchema,
} from './stored-state.js';
export { chooseActingTabs } from './tabs/acting-tab.js';
export { assignUniqueNames, checkDisplayName } from './tabs/names.js';
export { type StoredTab, StoredTabSchema } from './tabs/roster.js';
