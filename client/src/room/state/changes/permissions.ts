import type { NodeId } from '@quorate/protocols/core';
import type { Situation } from '@quorate/runtime/situation';
import { QuorateError } from '../../../api/error.js';
import { mayStudentsType } from '../../../api/free-text.js';
import type { QuorateErrorCode, StudentTask } from '../../../api/types.js';
import type { RoomDocument } from '../document/document.js';
import { isPollAcceptingAnswers } from '../document/poll.js';
import type { RoomDocumentVersion } from '../document/signed.js';
import { findSpare, listGroupNodes } from '../document/spares.js';

/** A tab's role in its room. Every tab other than the host and co-hosts is a student, including observers. */
export type RoomRole = 'host' | 'co-host' | 'student';

/** The error code for a denied action, or null if the action is allowed. */
export type PermissionDenial = QuorateErrorCode | null;

export function getRoomRole(version: RoomDocumentVersion | null, node: NodeId): RoomRole {
  if (version?.document.host === node) return 'host';
  return version?.coHostList.coHosts.includes(node) === true ? 'co-host' : 'student';
}

/** Returns the tabs that may sign the room document: the host first, and then the co-hosts. */
export function listSigners(version: RoomDocumentVersion | null): readonly NodeId[] {
  return version === null ? [] : [version.document.host, ...version.coHostList.coHosts];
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

/** Returns whether a student may start a situation. Its names and values are free text, unless the cluster has it already. */
export function mayStudentStartSituation(document: RoomDocument, situation: Situation): boolean {
  const activity = document.groupWork?.assignment?.activity;
  const known = [document.runs.at(-1)?.situation, activity?.kind === 'protocol' && activity.situation];
  return mayStudentsType(document) || known.some((each) => each && isSameApartFromRules(each, situation));
}

export function isSameApartFromRules(one: Situation, other: Situation): boolean {
  const encode = (situation: Situation): string =>
    JSON.stringify({ ...situation, disabledRules: undefined, quorumSizes: undefined });
  return encode(one) === encode(other);
}

/** Returns the nodes that may control the cluster, or null if all nodes may. */
export function listNodesWithControlPermission(version: RoomDocumentVersion): readonly NodeId[] | null {
  return canEveryoneControl(version) ? null : (listGroupNodes(version.document) ?? listSigners(version));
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
export function isBlockedByPoll(version: RoomDocumentVersion, node: NodeId): boolean {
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
