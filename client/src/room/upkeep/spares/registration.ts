import type { NodeId } from '@quorate/protocols/core';
import { deriveNodeId, findAdmissionRefusal, isHostOrCoHost, signalingLimits } from '@quorate/runtime/wire';
import { QuorateError } from '../../../api/error.js';
import { mayStudentsType } from '../../../api/free-text.js';
import { findGroupOf } from '../../../api/seating.js';
import { FairTaskQueue } from '../../../net/mesh/fair-task-queue.js';
import type { Room } from '../../room.js';
import {
  countAssignedSpares,
  createPermissionDeniedError,
  type DoneCallback,
  filledClusterSize,
  findSpare,
  getAssignedVoterCount,
  listSpares,
  mayRevokeKey,
  type RoomDocument,
  type Signer,
  type Spare,
  spareNames,
} from '../../state/index.js';
import type { SpareCommand } from '../../transport/index.js';

/** Spares take at most a quarter of a room's places, in addition to those that an assigned situation needs. */
const maxSparesInRoom = signalingLimits.maxMembers / 4;
/** Maximum number of keys per holder, including those that were replaced after losing their disks. */
const maxKeysPerHolder = 12;

/** Returns the bytes that a spare signs. Without its signature, a student could declare a classmate to be a spare. */
function encodeSpareConsent(host: NodeId, holder: NodeId): Uint8Array {
  return new TextEncoder().encode(`quorate spare 1\n${host} ${holder}`);
}

/** Returns how many spare nodes a tab may run now. */
export function countSpareSlots({ document, admission }: Room, holder: NodeId): number {
  const work = document?.groupWork;
  if (!work?.assignment) return isHostOrCoHost(admission.policy, holder) ? spareNames.length : 0;
  if (!findGroupOf(work.groups, holder)) return 0;
  // One person may have to fill all the other lines of a situation.
  return document && mayPlaySituation(document) ? spareNames.length : filledClusterSize - 1;
}

/** Returns whether the groups have a situation or a given number of voters, or their students could start a situation. */
function mayPlaySituation(document: RoomDocument): boolean {
  const activity = document.groupWork?.assignment?.activity;
  if (activity?.kind !== 'protocol') return false;
  return (
    mayStudentsType(document) ||
    (getAssignedVoterCount(activity) ?? document.runs.at(-1)?.situation) !== undefined
  );
}

/**
 * Returns how many spare nodes this tab should have admitted in advance, while a teacher is present to do that. They
 * fill a small table that later changes its protocol or loses a member.
 */
export function countReserveSpares(room: Room): number {
  const { document, self } = room;
  const work = document?.groupWork;
  if (!document?.group || work?.includesHost || work?.assignment?.activity.kind !== 'protocol') return 0;
  const { members } = document.group;
  if (members.length > filledClusterSize || room.run === null || findTeacher(room) === undefined) return 0;
  const holder = listSpares(document, members).at(-1)?.holder ?? members.find((node) => room.isUp(node));
  // The other places are kept for spares that a run needs now.
  const hasPlace = document.spares.length < maxSparesInRoom / 2;
  return holder === self && hasPlace
    ? Math.min(filledClusterSize - members.length + 1, filledClusterSize - 1)
    : 0;
}

function findTeacher({ isSigner, self, reachability, admission: { policy } }: Room): NodeId | undefined {
  return isSigner ? self : reachability.findActingTab([policy.host, ...policy.coHostList.coHosts]);
}

/** Asks a teacher's tab to record a key as this tab's spare, unless the key can already join as one. */
export function registerSpare(room: Room, slot: number, spare: Signer, done: DoneCallback): void {
  const { policy } = room.admission;
  if (findSpare(room.document, spare.node) && findAdmissionRefusal(policy, spare.node) === null)
    return done(null);
  const teacher = findTeacher(room);
  if (teacher === undefined)
    return done(new QuorateError('unreachable', 'Neither the host nor a co-host is present.'));
  spare.sign(encodeSpareConsent(policy.host, room.self), (signature) => {
    if (signature === null) return done(new QuorateError('internal', 'The spare node could not sign.'));
    room.commands.send(
      teacher,
      { type: 'addSpare', slot, key: spare.publicKey, signature: signature.slice() },
      done,
    );
  });
}

type Registration = Extract<SpareCommand, { type: 'addSpare' }>;

/** Returns the function with which the host or a co-host records a member's spare node in the room document. */
export function createSpareRegistrar(room: Room) {
  // Registrations are handled one at a time, so that concurrent ones cannot exceed a limit.
  const queue = new FairTaskQueue(spareNames.length);
  return (holder: NodeId, registration: Registration, done: DoneCallback): void => {
    const record = (next: () => void): void =>
      recordSpare(room, holder, registration, (error) => {
        done(error);
        next();
      });
    if (!queue.add(record, holder)) done(new QuorateError('busy', 'Too many spare nodes are starting.'));
  };
}

function recordSpare(
  room: Room,
  holder: NodeId,
  { slot, key, signature }: Registration,
  done: DoneCallback,
): void {
  const {
    document,
    admission: { policy },
  } = room;
  const spare = { node: deriveNodeId(key), holder, slot };
  if (
    !document ||
    !room.isSigner ||
    slot >= countSpareSlots(room, holder) ||
    policy.removed.includes(spare.node)
  )
    return done(createPermissionDeniedError());
  const known = findSpare(document, spare.node);
  if (known === undefined && !hasPlaceFor(document, spare))
    return done(new QuorateError('room-full', 'The room has too many spare nodes.'));
  if (known && (known.holder !== holder || known.slot !== slot)) return done(createPermissionDeniedError());
  if (known && findAdmissionRefusal(policy, spare.node) === null) return done(null);
  room.page.verify(key, encodeSpareConsent(policy.host, holder), signature, (isValid) => {
    if (!isValid) return done(new QuorateError('not-allowed', 'The key has not agreed to be a spare node.'));
    room.admitted.addSpare(spare);
    room.change({ kind: 'addSpare', spare }, done);
  });
}

function hasPlaceFor(document: RoomDocument, { holder, slot }: Spare): boolean {
  const { spares, removed, groupWork } = document;
  const assigned = groupWork?.assignment
    ? countAssignedSpares(groupWork.groups, groupWork.assignment.activity)
    : 0;
  const held = spares.filter((spare) => spare.holder === holder);
  // Replacing a spare revokes its key, and students must not fill the list of removed keys.
  if (!mayRevokeKey(document, holder) && held.some((spare) => spare.slot === slot)) return false;
  return (
    held.length < maxKeysPerHolder &&
    spares.filter(({ node }) => !removed.includes(node)).length < maxSparesInRoom + assigned
  );
}
