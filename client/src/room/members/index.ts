export { Admission, verifyPolicy } from './admission/admission.js';
export {
  AdmittedMembers,
  emptyStoredMembers,
  type StoredMembers,
  StoredMembersSchema,
  WaitingList,
} from './admission/admitted-members.js';
export { chooseActingTabs } from './tabs/acting-tab.js';
export { assignUniqueNames, checkDisplayName, normalizeNameForComparison } from './tabs/names.js';
export type { OwnRecord } from './tabs/own-record.js';
export { TabPresenceTracker } from './tabs/presence.js';
export { minLinksPerTab, Reachability, unusedLinkLingerMs } from './tabs/reachability.js';
export {
  findRoute,
  maxTabs,
  Roster,
  type SignedCopy,
  type StoredTab,
  StoredTabSchema,
  type TabRecord,
  TabRecordSchema,
} from './tabs/roster.js';
export { SignalingPolicy } from './tabs/signaling-policy.js';
export {
  type BroadcastPosition,
  encodeBroadcastStatement,
  fromGossip,
  isLaterBroadcast,
  maxBroadcastBytes,
  type SignedBroadcast,
  SignedBroadcastSchema,
  toGossip,
} from './tabs/signed-broadcast.js';
export type { PageEnvironment, TabServices } from './tabs/tab-services.js';
