export { promisify } from './api/async-commands.js';
export { createConsoleApi } from './api/console.js';
export { Quorate } from './api/quorate.js';
export { emptyStoredAnswers, StoredPollAnswersSchema } from './groups/polls/stored-answers.js';
export { Admission, verifyPolicy } from './members/admission/admission.js';
export { StoredMembersSchema } from './members/admission/admitted-members.js';
export { chooseActingTabs } from './members/tabs/acting-tab.js';
export { assignUniqueNames, checkDisplayName } from './members/tabs/names.js';
export { type StoredTab, StoredTabSchema } from './members/tabs/roster.js';
export { ByzantineRecordsSchema, emptyByzantineRecords } from './node/byzantine/byzantine-records.js';
export { Room } from './room.js';
export type { PageEnvironment, SpareLaunch } from './room-options.js';
export { RoomSignals } from './room-signals.js';
export { createRoomDocument, type RoomDocument } from './state/document/document.js';
export { getHostFingerprint, isValidHostFingerprint } from './state/document/host-key.js';
export { WordingSchema } from './state/document/lesson.js';
export {
  compareDocumentVersions,
  decodeDocumentVersion,
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  SignedDocumentSchema,
  type Signer,
  verifyDocumentSignatures,
} from './state/document/signed.js';
export { countSpares, spareNames } from './state/document/spares.js';
export { emptyStoredGroups, StoredGroupsSchema } from './state/replication/group-report.js';
export { emptyStoredRecovery, type PersistedRoomState, StoredRecoverySchema } from './stored-state.js';
