import type { NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { QuorateErrorCode } from '../../api/types.js';
import type { ChangeKind } from './changes.js';
import type { RoomVersion } from './signed.js';

/** A tab's role in its room; all but the host and its co-hosts are students, pages that watch included. */
export type Role = 'host' | 'co-host' | 'student';

/**
 * Each change, and whose it is to make. Students make the lab's only if they may do everything. The owner's are changes of a node: for
 * the one whose node it is, and for host and co-hosts.
 */
const whose: { readonly [Kind in ChangeKind]: 'host' | 'co-host' | 'lab' | 'owner' } = {
  start: 'lab',
  split: 'lab',
  stop: 'lab',
  stopGroups: 'lab',
  addServers: 'lab',
  retireServers: 'lab',
  salvage: 'lab',
  pause: 'lab',
  reached: 'lab',
  pace: 'lab',
  groupPace: 'lab',
  faults: 'lab',
  reveal: 'owner',
  recant: 'owner',
  introductions: 'lab',
  ask: 'co-host',
  askOn: 'co-host',
  recount: 'co-host',
  withdraw: 'co-host',
  permit: 'co-host',
  words: 'co-host',
  hideWord: 'co-host',
  showWord: 'co-host',
  rename: 'co-host',
  remove: 'co-host',
  readmit: 'co-host',
  appoint: 'host',
  dismiss: 'host',
  end: 'host',
};

/** Why a node may not do something; null where it may. */
type Refusal = QuorateErrorCode | null;

export function roleOf(version: RoomVersion | null, node: NodeId): Role {
  if (version?.document.host === node) return 'host';
  return version?.charter.coHosts.includes(node) === true ? 'co-host' : 'student';
}

/** Why `node` may not drive the lab: start, faults, pace, other tabs' crashes; null where it may. */
export function labRefusal(version: RoomVersion | null, node: NodeId): Refusal {
  if (version === null || isRemoved(version, node)) return 'not-host';
  return roleOf(version, node) !== 'student' || version.document.students === 'everything'
    ? null
    : 'not-host';
}

/** The nodes that may drive the lab; null: all. */
export function driversOf({ document, charter }: RoomVersion): readonly NodeId[] | null {
  return document.students === 'everything' ? null : [document.host, ...charter.coHosts];
}

/** Why `node` may not make this change; null where it may. */
export function changeRefusal(
  version: RoomVersion | null,
  node: NodeId,
  change: { readonly kind: ChangeKind; readonly node?: NodeId },
): Refusal {
  const needed = whose[change.kind];
  if (needed === 'lab')
    return version !== null && change.kind !== 'reached' && isHeldBack(version, node)
      ? 'question-stands'
      : labRefusal(version, node);
  const role = roleOf(version, node);
  // Anybody may say that their own node lies.
  if (needed === 'owner' && change.node === node && version !== null && !isRemoved(version, node))
    return null;
  return role === 'host' || (role === 'co-host' && needed !== 'host') ? null : 'not-host';
}

/** Why `node` may not crash or restart the node `target`; null where it may. */
export function orderRefusal(version: RoomVersion | null, node: NodeId, target: NodeId): Refusal {
  // What everybody is asked about must not be changed by one of them.
  if (version !== null && isHeldBack(version, node)) return 'question-stands';
  if (node !== target) return labRefusal(version, node);
  // Before a room document has come, a tab is its own.
  if (version === null || roleOf(version, node) !== 'student') return null;
  return version.document.students === 'nothing' ? 'not-allowed' : null;
}

/** Why `node` may not make the node `target` lie, nor reveal it; null where it may. Of others, only host and co-hosts may. */
export function lieRefusal(version: RoomVersion | null, node: NodeId, target: NodeId): Refusal {
  if (node === target) return orderRefusal(version, node, target);
  return roleOf(version, node) === 'student' || isRemoved(version, node) ? 'not-host' : null;
}

/** Something is asked, and what happens has yet to answer it: students wait. */
function isHeldBack(version: RoomVersion, node: NodeId): boolean {
  const { question } = version.document;
  return question !== null && question.phase !== 'told' && roleOf(version, node) === 'student';
}

export function notTheHost(code: QuorateErrorCode = 'not-host'): QuorateError {
  return new QuorateError(code, 'Only the host and co-hosts of the room can do that.');
}

export function isRemoved(version: RoomVersion | null, node: NodeId): boolean {
  return version?.document.removed.includes(node) ?? false;
}
