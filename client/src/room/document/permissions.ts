import type { NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { QuorateErrorCode } from '../../api/types.js';
import type { DocumentChangeKind } from './changes.js';
import { isPollAcceptingAnswers } from './poll.js';
import type { RoomDocumentVersion } from './signed.js';

/** A tab's role in its room. Every tab other than the host and co-hosts is a student, including observers. */
export type RoomRole = 'host' | 'co-host' | 'student';

/**
 * Who may make each kind of document change. `control` means the host, co-hosts and students with full
 * permissions. `owner` means the host, co-hosts and the tab whose node the change concerns.
 */
const requiredRole: { readonly [Kind in DocumentChangeKind]: 'host' | 'co-host' | 'control' | 'owner' } = {
  start: 'control',
  split: 'control',
  stop: 'control',
  stopGroups: 'control',
  addServers: 'control',
  retireServers: 'control',
  pause: 'control',
  breakpoints: 'control',
  breakpointHit: 'owner',
  speed: 'control',
  groupSpeed: 'control',
  faults: 'control',
  reveal: 'owner',
  endByzantine: 'owner',
  setVerdict: 'co-host',
  signalingEnabled: 'control',
  openPoll: 'co-host',
  advancePoll: 'co-host',
  recount: 'co-host',
  withdraw: 'co-host',
  setLesson: 'co-host',
  setStudentPermissions: 'co-host',
  setPresets: 'co-host',
  hideWord: 'co-host',
  showWord: 'co-host',
  rename: 'co-host',
  remove: 'co-host',
  readmit: 'co-host',
  appoint: 'host',
  dismiss: 'host',
  end: 'host',
};

/** The error code for a denied action, or null if the action is allowed. */
type PermissionDenial = QuorateErrorCode | null;

export function getRoomRole(version: RoomDocumentVersion | null, node: NodeId): RoomRole {
  if (version?.document.host === node) return 'host';
  return version?.charter.coHosts.includes(node) === true ? 'co-host' : 'student';
}

/** Returns the tabs that may sign the room document: the host first, and then the co-hosts. */
export function listSigners({ document, charter }: RoomDocumentVersion): readonly NodeId[] {
  return [document.host, ...charter.coHosts];
}

/**
 * Checks whether `node` may control the cluster (start runs, inject faults, set the speed, crash other
 * nodes). Returns an error code, or null if it may.
 */
export function checkControlPermission(version: RoomDocumentVersion | null, node: NodeId): PermissionDenial {
  if (version === null || isRemovedFromRoom(version, node)) return 'not-host';
  return getRoomRole(version, node) !== 'student' || version.document.studentPermissions === 'everything'
    ? null
    : 'not-host';
}

/** Returns the nodes that may control the cluster, or null if all nodes may. */
export function listNodesWithControlPermission(version: RoomDocumentVersion): readonly NodeId[] | null {
  return version.document.studentPermissions === 'everything' ? null : listSigners(version);
}

/** Checks whether `node` may make this document change. Returns an error code, or null if it may. */
export function checkDocumentChangePermission(
  version: RoomDocumentVersion | null,
  node: NodeId,
  change: { readonly kind: DocumentChangeKind; readonly node?: NodeId },
): PermissionDenial {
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
  if (version === null || getRoomRole(version, node) !== 'student') return null;
  return version.document.studentPermissions === 'nothing' ? 'not-allowed' : null;
}

/**
 * Checks whether `node` may make `target` Byzantine, or announce publicly that `target` is Byzantine. Only
 * the host and co-hosts may target other nodes. Returns an error code, or null if it may.
 */
export function checkByzantinePermission(
  version: RoomDocumentVersion | null,
  node: NodeId,
  target: NodeId,
): PermissionDenial {
  if (node === target) return checkCrashOrRestartPermission(version, node, target);
  return getRoomRole(version, node) === 'student' || isRemovedFromRoom(version, node) ? 'not-host' : null;
}

/**
 * Returns true if `node` is a student who may not act yet, because the current poll's answer has not been
 * revealed. A lesson may give students a task as soon as its poll has closed.
 */
function isBlockedByPoll(version: RoomDocumentVersion, node: NodeId): boolean {
  const { poll, lesson } = version.document;
  if (poll === null || getRoomRole(version, node) !== 'student') return false;
  return lesson === null ? poll.phase !== 'revealed' : isPollAcceptingAnswers(poll);
}

export function createPermissionDeniedError(code: QuorateErrorCode = 'not-host'): QuorateError {
  return new QuorateError(code, 'Only the host and co-hosts of the room can do that.');
}

export function isRemovedFromRoom(version: RoomDocumentVersion | null, node: NodeId): boolean {
  return version?.document.removed.includes(node) ?? false;
}
