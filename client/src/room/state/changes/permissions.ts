import type { NodeId } from '@quorate/protocols/core';
import { anyNodeWildcard, type FaultWithId } from '@quorate/runtime/faults';
import { countHostAppointees } from '@quorate/runtime/wire';
import { QuorateError } from '../../../api/error.js';
import type { SeatClaim } from '../../../api/groups.js';
import { findClaimedGroup, findGroupOf } from '../../../api/seating.js';
import type { QuorateErrorCode, StudentTask } from '../../../api/types.js';
import { isPollAcceptingAnswers } from '../document/poll.js';
import { mayRevokeKey } from '../document/replaced-keys.js';
import type { RoomDocumentVersion } from '../document/signed.js';
import { findSpare, listGroupNodes } from '../document/spares.js';
import type { DocumentChange, DocumentChangeKind } from './changes.js';

/** A tab's role in its room. Every tab other than the host and co-hosts is a student, including observers. */
export type RoomRole = 'host' | 'co-host' | 'student';

/**
 * Who may make a change. `control` means the host, co-hosts and students with full permissions. `owner` means the
 * host, co-hosts and the tab that the change concerns.
 */
type RequiredRole = 'host' | 'co-host' | 'control' | 'owner';

/** The changes to an activity. While groups work, they apply to a group's document, and any member may make them. */
const activityRoles = {
  start: 'control',
  stop: 'control',
  addServers: 'control',
  retireServers: 'control',
  exclude: 'control',
  pause: 'control',
  breakpoints: 'control',
  breakpointHit: 'owner',
  speed: 'control',
  faults: 'control',
  reveal: 'owner',
  endByzantine: 'owner',
  setVerdict: 'co-host',
  openPoll: 'co-host',
  advancePoll: 'co-host',
  recount: 'co-host',
  withdraw: 'co-host',
  setGroupLesson: 'co-host',
  setLab: 'co-host',
  restoreResults: 'co-host',
  reaffirm: 'co-host',
  callTeacher: 'co-host',
  answer: 'co-host',
} as const;

const requiredRole: { readonly [Kind in DocumentChangeKind]: RequiredRole } = {
  ...activityRoles,
  setLesson: 'co-host',
  setLessonView: 'co-host',
  setSeating: 'co-host',
  seat: 'co-host',
  join: 'owner',
  claimSeat: 'owner',
  answerClaim: 'co-host',
  assign: 'co-host',
  restoreActivity: 'co-host',
  pauseGroups: 'co-host',
  moveGroups: 'co-host',
  signalingEnabled: 'co-host',
  setStudentPermissions: 'co-host',
  recordParticipation: 'co-host',
  setPresets: 'co-host',
  hideWord: 'co-host',
  showWord: 'co-host',
  rename: 'co-host',
  remove: 'co-host',
  admit: 'co-host',
  addSpare: 'co-host',
  lock: 'co-host',
  unlock: 'co-host',
  appoint: 'host',
  dismiss: 'host',
  end: 'host',
};

/** The error code for a denied action, or null if the action is allowed. */
type PermissionDenial = QuorateErrorCode | null;

export function getRoomRole(version: RoomDocumentVersion | null, node: NodeId): RoomRole {
  if (version?.document.host === node) return 'host';
  return version?.coHostList.coHosts.includes(node) === true ? 'co-host' : 'student';
}

/** Returns the tabs that may sign the room document: the host first, and then the co-hosts. */
export function listSigners(version: RoomDocumentVersion | null): readonly NodeId[] {
  return version === null ? [] : [version.document.host, ...version.coHostList.coHosts];
}

export function isActivityChange({ kind }: { readonly kind: DocumentChangeKind }): boolean {
  return kind in activityRoles;
}

/**
 * Returns the tabs that keep the activity going, in order of precedence: the members of a group, or else the host
 * and co-hosts.
 */
export function listControllers(version: RoomDocumentVersion): readonly NodeId[] {
  return version.document.group?.members ?? listSigners(version);
}

/** Returns whether a tab has full authority over the activity: as host, as co-host or as a member of its group. */
export function isController(version: RoomDocumentVersion | null, node: NodeId): boolean {
  return (
    getRoomRole(version, node) !== 'student' || listGroupNodes(version?.document)?.includes(node) === true
  );
}

/** Returns whether every student may control the cluster. That never extends to a lesson or to another group. */
function canEveryoneControl({ document }: RoomDocumentVersion): boolean {
  return document.studentPermissions === 'everything' && !document.groupWork?.assignment && !document.lesson;
}

/**
 * Checks whether `node` may control the cluster (start runs, inject faults, set the speed, crash other
 * nodes). Returns an error code, or null if it may.
 */
export function checkControlPermission(version: RoomDocumentVersion | null, node: NodeId): PermissionDenial {
  if (version === null || isRemovedFromRoom(version, node)) return 'not-host';
  if (findSpare(version.document, node) && !isController(version, node)) return 'not-host';
  return isController(version, node) || canEveryoneControl(version) ? null : 'not-host';
}

/** Returns the nodes that may control the cluster, or null if all nodes may. */
export function listNodesWithControlPermission(version: RoomDocumentVersion): readonly NodeId[] | null {
  return canEveryoneControl(version) ? null : (listGroupNodes(version.document) ?? listSigners(version));
}

/** Checks whether `node` may make this document change. Returns an error code, or null if it may. */
export function checkDocumentChangePermission(
  version: RoomDocumentVersion | null,
  node: NodeId,
  change: { readonly kind: DocumentChangeKind; readonly node?: NodeId; readonly claim?: SeatClaim },
): PermissionDenial {
  if (version !== null && change.claim && mayAnswerAsTablemate(version, node, change.claim)) return null;
  if (version !== null && mayChangeCoHosts(version, node, change)) return null;
  if (change.kind === 'assign' && mayChooseActivity(version, node, change)) return null;
  if (change.kind === 'answer' && findSpare(version?.document, node)) return 'no-group';
  if (version?.document.group !== undefined) {
    if (isActivityChange(change)) return checkGroupChangePermission(version, node, change);
    if (getRoomRole(version, node) === 'student') return 'not-host';
  }
  if (version !== null && isFaultChange(change) && togglesOwnLinks(version, node, change))
    return checkCrashOrRestartPermission(version, node, node);
  const needed = startsProgram(change) ? 'co-host' : requiredRole[change.kind];
  if (needed === 'control')
    return version !== null && isBlockedByPoll(version, node)
      ? 'poll-open'
      : checkControlPermission(version, node);
  const role = getRoomRole(version, node);
  // Any tab may report that its own node is Byzantine or has hit a breakpoint.
  if (needed === 'owner' && change.node === node && version !== null && !isRemovedFromRoom(version, node))
    return null;
  return role === 'host' || (role === 'co-host' && needed !== 'host') ? null : 'not-host';
}

function mayAnswerAsTablemate(version: RoomDocumentVersion, node: NodeId, claim: SeatClaim): boolean {
  const { groupWork, admission } = version.document;
  if (groupWork === null || admission.locked) return false;
  if (!findClaimedGroup(groupWork.groups, claim)?.members.includes(node)) return false;
  if (claim.seat === null) return true;
  const isTeachersSeat = !groupWork.includesHost && getRoomRole(version, claim.seat) !== 'student';
  return claim.seat !== node && !isTeachersSeat && mayRevokeKey(version.document, node);
}

/** If the co-host list allows it, a co-host can appoint others, and dismiss later ones that the host has not appointed. */
function mayChangeCoHosts(
  { coHostList }: RoomDocumentVersion,
  by: NodeId,
  { kind, node = '' }: { readonly kind: DocumentChangeKind; readonly node?: NodeId },
): boolean {
  const rank = coHostList.coHosts.indexOf(by);
  if (!coHostList.appointments || rank < 0) return false;
  const isJunior = coHostList.coHosts.includes(node, Math.max(rank + 1, countHostAppointees(coHostList)));
  return kind === 'appoint' || (kind === 'dismiss' && isJunior);
}

/** In a study group, every member chooses the activity, even one that is not a co-host. */
function mayChooseActivity(version: RoomDocumentVersion | null, node: NodeId, change: object): boolean {
  const work = version?.document.groupWork;
  const isMember =
    work?.includesHost === true && work.groups.length === 1 && findGroupOf(work.groups, node) !== undefined;
  return isMember && !startsProgram(('start' in change && change.start) || {});
}

type FaultChange = Extract<DocumentChange, { kind: 'faults' }>;

function isFaultChange(change: { readonly kind: DocumentChangeKind }): change is FaultChange {
  return change.kind === 'faults' && 'add' in change;
}

/** Returns whether a change, outside a lesson, only cuts or restores all links of the node that requests it. */
function togglesOwnLinks(
  version: RoomDocumentVersion,
  node: NodeId,
  { run, end, add }: FaultChange,
): boolean {
  const { runs, lesson } = version.document;
  if (end === 'all' || lesson !== null || isRemovedFromRoom(version, node)) return false;
  const isOwn = ({ fault }: FaultWithId): boolean =>
    fault.kind === 'cut' && [node, anyNodeWildcard].every((id) => id === fault.from || id === fault.to);
  const before = runs.find(({ id }) => id === run)?.faults ?? [];
  // An added fault replaces one with the same id.
  const removed = before.filter(({ id }) => end.includes(id) || add.some((added) => added.id === id));
  const changed = [...removed, ...add];
  // Two cuts cover both directions. More would only use up the run's limit on faults.
  const isWithinLimit = add.length === 0 || before.filter(isOwn).length + add.length <= 2;
  return changed.length > 0 && changed.every(isOwn) && isWithinLimit;
}

function checkGroupChangePermission(
  version: RoomDocumentVersion,
  node: NodeId,
  change: object,
): PermissionDenial {
  const isUnassignedProgram =
    startsProgram(change) && !startsProgram(version.document.groupWork?.assignment ?? {});
  return isController(version, node) && !isUnassignedProgram ? null : 'not-host';
}

/** Returns whether a change starts a run of user-written code. Students may not run code on other tabs. */
function startsProgram(change: object): boolean {
  return Object.values(change)
    .flat()
    .some((field) => field?.protocol === 'custom');
}

/** Checks whether `node` may crash or restart `target`. Returns an error code, or null if it may. */
export function checkCrashOrRestartPermission(
  version: RoomDocumentVersion | null,
  node: NodeId,
  target: NodeId,
): PermissionDenial {
  // A student must not change the situation that a poll is about.
  if (version !== null && isBlockedByPoll(version, node)) return 'poll-open';
  if (node !== target) return checkControlPermission(version, node);
  // Until a room document arrives, a tab controls its own node.
  if (version === null || isController(version, node)) return null;
  return version.document.studentPermissions === 'nothing' ? 'not-allowed' : null;
}

/**
 * Checks whether `node` may make `target` Byzantine, or announce publicly that `target` is Byzantine. Only
 * controllers may target other nodes. Returns an error code, or null if it may.
 */
export function checkByzantinePermission(
  version: RoomDocumentVersion | null,
  node: NodeId,
  target: NodeId,
): PermissionDenial {
  if (node === target) return checkCrashOrRestartPermission(version, node, target);
  return !isController(version, node) || isRemovedFromRoom(version, node) ? 'not-host' : null;
}

/**
 * Returns true if `node` is a student who may not act yet, because the current poll's answer has not been
 * revealed. A lesson may give students a task as soon as its poll has closed.
 */
function isBlockedByPoll(version: RoomDocumentVersion, node: NodeId): boolean {
  const { poll, lesson } = version.document;
  if (poll === null || isController(version, node)) return false;
  return lesson === null ? poll.phase !== 'revealed' : isPollAcceptingAnswers(poll);
}

/**
 * Returns an error if a lesson keeps `node` from acting on `target`, and null otherwise. Apart from the teachers
 * and the tab that runs the script, a tab may only do the task that the current step gives it.
 */
export function checkLessonRules(
  version: RoomDocumentVersion | null,
  node: NodeId,
  target: NodeId,
  isPartOf: (task: StudentTask) => boolean,
): QuorateError | null {
  const lesson = version?.document.lesson;
  if (!lesson || lesson.by === node || getRoomRole(version, node) !== 'student') return null;
  const task = lesson.status === 'waiting' ? lesson.scenes.at(-1)?.task : undefined;
  return node === target && task?.nodes.includes(node) && isPartOf(task) ? null : createLessonRuleError();
}

export function createLessonRuleError(): QuorateError {
  return new QuorateError(
    'not-allowed',
    'During a lesson or a lab, students can do only what the step asks for.',
  );
}

export function createPermissionDeniedError(code: QuorateErrorCode = 'not-host'): QuorateError {
  return new QuorateError(code, 'Only the host and co-hosts of the room can do that.');
}

export function isRemovedFromRoom(version: RoomDocumentVersion | null, node: NodeId): boolean {
  return version?.document.removed.includes(node) ?? false;
}
