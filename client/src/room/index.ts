export { createConsoleApi, promisify, Quorate } from './api/index.js';
export { emptyStoredAnswers, StoredPollAnswersSchema } from './groups/index.js';
export {
  Admission,
  assignUniqueNames,
  checkDisplayName,
  chooseActingTabs,
  emptyStoredMembers,
  type PageEnvironment,
  StoredMembersSchema,
  type StoredTab,
  StoredTabSchema,
  verifyPolicy,
} from './members/index.js';
export { ByzantineRecordsSchema } from './node/index.js';
export { Room } from './room.js';
export type { SpareLaunch } from './room-options.js';
export { RoomSignals } from './room-signals.js';
export {
  compareDocumentVersions,
  countUsualVoters,
  createRoomDocument,
  decodeDocumentVersion,
  emptyStoredGroups,
  getAssignedVoterCount,
  getGeneration,
  getHostFingerprint,
  InvalidDocumentVersionError,
  isValidHostFingerprint,
  type RoomDocument,
  type RoomDocumentVersion,
  SignedDocumentSchema,
  type Signer,
  StoredGroupsSchema,
  spareNames,
  verifyDocumentSignatures,
  WordingSchema,
} from './state/index.js';
export { emptyStoredRecovery, type PersistedRoomState, StoredRecoverySchema } from './stored-state.js';
export { hasOwnVersion } from './transport/index.js';
