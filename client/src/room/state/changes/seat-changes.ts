import type { NodeId } from '@quorate/protocols/core';
import { isHostOrCoHost, signalingLimits } from '@quorate/runtime/wire';
import { moveToGroup } from '../../../api/assign-seats.js';
import { QuorateError } from '../../../api/error.js';
import type { GroupWork, SeatClaim } from '../../../api/groups.js';
import { findGroupOf, isSeatingFixed, maxGroupMembers } from '../../../api/seating.js';
import type { RoomDocument } from '../document/document.js';
import { maxSeatEntries } from '../document/group-work.js';
import { getCurrentKey, maxReplacedKeys } from '../document/replaced-keys.js';
import { findSpare } from '../document/spares.js';
import { requireGroupWork } from './activity-checks.js';
import { removeMembers, revokeSeats } from './admission-changes.js';
import type { ChangeContext, ChangeOf, Reducers } from './changes.js';

/** The changes to who sits where. */
export const seatReducers = {
  setSeating: (_, { seating }) => ({ groupWork: seating && { ...seating, assignment: null } }),
  seat: (document, { seats }) => ({ groupWork: seats.reduce(seat, requireGroupWork(document)) }),
  vacateSeat: (document, { node }) => ({
    groupWork: seat(requireGroupWork(document), { node, group: null }),
  }),
  join,
  claimSeat: (document, { node, seat }) => addClaim(document, { node, seat }),
  answerClaim,
} satisfies Partial<Reducers>;

type Seat = { readonly node: NodeId; readonly group: number | null };

function seat(work: GroupWork, { node, group }: Seat): GroupWork {
  const groups = moveToGroup(work.groups, node, group);
  if (groups.some(({ members }) => members.length > maxGroupMembers))
    throw new QuorateError('group-full', `Group ${group} is full. Choose another.`);
  return { ...work, groups };
}

function join(document: RoomDocument, { node, group }: ChangeOf<'join'>): Partial<RoomDocument> {
  const work = requireGroupWork(document);
  const isFixed = isSeatingFixed(work);
  const isRefused = hasSeat(document, node) && (isFixed || work.assignment !== null);
  if (isRefused || (!isFixed && work.seating === 'dealt'))
    throw new QuorateError('not-host', 'Ask the host to move you to another group.');
  // This also throws if a claim could not be confirmed, because the group is full.
  const groupWork = seat(work, { node, group });
  return isFixed ? addClaim(document, { node, seat: null, group }) : { groupWork };
}

/** Returns a restored seating with the removals and the new seats of the current document. */
export function mergeSeating(restored: GroupWork, { groupWork, removed }: RoomDocument): GroupWork {
  let work = revokeSeats(restored, removed);
  for (const { number, members } of groupWork?.groups ?? [])
    for (const node of members) {
      const size = work.groups.find((group) => group.number === number)?.members.length ?? 0;
      if (!findGroupOf(work.groups, node) && size < maxGroupMembers)
        work = seat(work, { node, group: number });
    }
  return work;
}

/** Records a claim in place of the tab's earlier one. */
function addClaim(document: RoomDocument, claim: SeatClaim): Partial<RoomDocument> {
  const work = requireGroupWork(document);
  // The tab may have been seated while its request was in flight.
  if (claim.seat === null && hasSeat(document, claim.node)) return {};
  if (!isClaimValid(document, claim))
    throw new QuorateError('not-allowed', 'This tab has a seat already, or that seat is gone.');
  const claims = [...listOtherClaims(work, claim.node), claim].slice(-maxSeatEntries);
  return { groupWork: { ...work, claims } };
}

/** Declines a claim, or seats the claimant. If the seat was an absent key's, that key is revoked. It changes no run. */
function answerClaim(
  document: RoomDocument,
  { claim, isConfirmed, admitted, checkpoint }: ChangeOf<'answerClaim'>,
  { version, requester }: ChangeContext,
): Partial<RoomDocument> {
  const { node, seat: former } = claim;
  const work = document.groupWork;
  // Several tablemates may confirm at once.
  if (isConfirmed && isGranted(document, claim)) return {};
  if (work === null) {
    if (!isConfirmed || former === null) return {};
    // In a room without groups, a teacher can confirm that a new key is an absent student's. It needs no claim.
    if (former === node || ![former, node].every((id) => isPerson(document, id)))
      throw new QuorateError('conflict', 'One of those tabs is not a member.');
    return removeMembers(replaceKey(document, former, node), [former], admitted);
  }
  const group = former === null ? claim.group : findGroupOf(work.groups, former)?.number;
  const isPending = work.claims?.some(
    (each) => each.node === node && each.seat === former && each.group === claim.group,
  );
  if (group === undefined || !isPending)
    throw new QuorateError('conflict', 'That claim has been answered or withdrawn.');
  if (!isConfirmed) return { groupWork: { ...work, claims: listOtherClaims(work, node) } };
  if (former === null) return { groupWork: seat(work, { node, group }) };
  const isTrusted = isHostOrCoHost(version.policy, requester);
  const groupWork = isTrusted ? addCheckpoint(work, group, checkpoint) : work;
  const next = replaceKey({ ...document, groupWork }, former, node, requester);
  // A co-host must be dismissed first. See `maintainGroups`.
  return isHostOrCoHost(version.policy, former) ? next : removeMembers(next, [former], admitted);
}

function isGranted({ groupWork, replaced }: RoomDocument, { node, seat, group }: SeatClaim): boolean {
  return seat === null
    ? groupWork?.groups.some(({ number, members }) => number === group && members.includes(node)) === true
    : replaced.some((key) => key.node === seat && key.by === node);
}

/** Completes any change: records the seats that it has vacated, and drops obsolete claims and replaced keys. */
export function settleSeats(
  before: RoomDocument,
  document: RoomDocument,
): Pick<RoomDocument, 'groupWork' | 'replaced' | 'admission'> {
  const { groupWork: work, admission, removed } = document;
  // A co-host's former key stays on record until it has been revoked.
  const isPending = (node: NodeId): boolean => node !== document.host && !removed.includes(node);
  const replaced = document.replaced.filter(
    ({ node, by }) => !hasSeat(document, node) && (isPending(node) || !removed.includes(by)),
  );
  const latest = replaced.slice(-signalingLimits.maxReplacedInPolicy).map(({ node }) => node);
  return {
    admission: latest.length > 0 || admission.replaced ? { ...admission, replaced: latest } : admission,
    groupWork: work && {
      ...work,
      ...(work.claims && { claims: work.claims.filter((claim) => isClaimValid(document, claim)) }),
      ...((work.hasStarted || work.assignment) && {
        hasStarted: true,
        formerSeats: listFormerSeats(before, document),
      }),
    },
    replaced,
  };
}

function listFormerSeats(
  { groupWork: before }: RoomDocument,
  document: RoomDocument,
): Required<GroupWork>['formerSeats'] {
  const { groups = [], formerSeats = [] } = document.groupWork ?? {};
  const former = new Map(formerSeats.map(({ node, numbers }) => [node, numbers]));
  for (const { number, members } of before?.hasStarted ? before.groups : [])
    for (const node of members.map((member) => getCurrentKey(document, member)))
      if (findGroupOf(groups, node)?.number !== number)
        former.set(node, [...new Set(former.get(node)).add(number)]);
  return [...former]
    .flatMap(([node, numbers]) => (document.removed.includes(node) ? [] : { node, numbers }))
    .slice(-maxSeatEntries);
}

/** Transfers a seat, with everything that the teacher has imposed on its student or would undo by removing them. */
function replaceKey(
  document: RoomDocument,
  former: NodeId,
  current: NodeId,
  confirmedBy?: NodeId,
): RoomDocument {
  const { names, speedOverride, replaced, groupWork: work } = document;
  const swap = (id: NodeId): NodeId => (id === former ? current : id);
  const swapNode = <Entry extends { node: NodeId }>(entry: Entry) => ({ ...entry, node: swap(entry.node) });
  return {
    ...document,
    names: names.map(swapNode),
    speedOverride: speedOverride ? { ...speedOverride, by: swap(speedOverride.by) } : null,
    replaced: [...replaced, { node: former, by: current, ...(confirmedBy && { confirmedBy }) }]
      .map((key) => ({ ...key, by: swap(key.by) }))
      .slice(-maxReplacedKeys),
    groupWork: work && {
      ...work,
      groups: work.groups.map(({ number, members }) => ({ number, members: members.map(swap) })),
      ...(work.formerSeats && { formerSeats: work.formerSeats.map(swapNode) }),
    },
  };
}

function addCheckpoint(
  work: GroupWork,
  number: number,
  checkpoint: ChangeOf<'answerClaim'>['checkpoint'],
): GroupWork {
  const { assignment } = work;
  if (assignment === null || checkpoint === null) return work;
  const others = assignment.checkpoints?.filter((each) => each.number !== number) ?? [];
  return { ...work, assignment: { ...assignment, checkpoints: [...others, { ...checkpoint, number }] } };
}

function listOtherClaims({ claims = [] }: GroupWork, node: NodeId): SeatClaim[] {
  return claims.filter((claim) => claim.node !== node);
}

function isClaimValid(document: RoomDocument, { node, seat }: SeatClaim): boolean {
  return isPerson(document, node) && !hasSeat(document, node) && (seat === null || hasSeat(document, seat));
}

/** Returns whether a key is neither a spare's nor removed. */
function isPerson(document: RoomDocument, node: NodeId): boolean {
  return !document.removed.includes(node) && !findSpare(document, node);
}

function hasSeat({ groupWork }: RoomDocument, node: NodeId): boolean {
  return findGroupOf(groupWork?.groups ?? [], node) !== undefined;
}
