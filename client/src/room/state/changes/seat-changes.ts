import type { NodeId } from '@quorate/protocols/core';
import { isHostOrCoHost, signalingLimits } from '@quorate/runtime/wire';
import { QuorateError } from '../../../api/error.js';
import type { GroupWork, SeatClaim } from '../../../api/groups.js';
import { findGroupOf, maxGroupMembers, moveToGroup } from '../../../api/seating.js';
import type { RoomDocument } from '../document/document.js';
import { revokeSeats } from '../document/group-generation.js';
import { maxFormerSeats, maxSeatClaims } from '../document/group-work.js';
import { maxReplacedKeys } from '../document/replaced-keys.js';
import type { RoomDocumentVersion } from '../document/signed.js';
import { findSpare } from '../document/spares.js';
import { requireGroupWork } from './activity-checks.js';
import { removeMembers } from './admission-changes.js';
import type { ChangeContext, ChangeOf, Reducers } from './changes.js';

/** The changes to who sits where. */
export const seatReducers = {
  setSeating: (_, { seating }) => ({ groupWork: seating && { ...seating, assignment: null } }),
  seat: (document, { seats }) => ({ groupWork: seats.reduce(seat, requireGroupWork(document)) }),
  join: (document, change) => ({ groupWork: join(requireGroupWork(document), change) }),
  claimSeat,
  answerClaim,
} satisfies Partial<Reducers>;

type Seat = { readonly node: NodeId; readonly group: number | null };

function seat(work: GroupWork, { node, group }: Seat): GroupWork {
  const groups = moveToGroup(work.groups, node, group);
  if (groups.some(({ members }) => members.length > maxGroupMembers))
    throw new QuorateError('group-full', `Group ${group} is full. Choose another.`);
  const { assignment } = work;
  const number = findGroupOf(work.groups, node)?.number;
  if (assignment === null || number === undefined || group === null) return { ...work, groups };
  const formerSeats = [...(assignment.formerSeats ?? []), { node, number }].slice(-maxFormerSeats);
  return { ...work, groups, assignment: { ...assignment, formerSeats } };
}

function join(work: GroupWork, chosen: Seat): GroupWork {
  // A member controls its group, so one who could switch could also disturb every other group.
  const isWorking = work.assignment !== null && findGroupOf(work.groups, chosen.node) !== undefined;
  if (work.seating === 'dealt' || isWorking)
    throw new QuorateError('not-host', 'Ask the host to move you to another group.');
  return seat(work, chosen);
}

/** Returns a restored seating with the removals and the new seats of the current document. */
export function mergeSeating(restored: GroupWork, { groupWork, removed }: RoomDocument): GroupWork {
  let work = revokeSeats(
    restored,
    removed.filter((node) => findGroupOf(restored.groups, node)),
  );
  for (const { number, members } of groupWork?.groups ?? [])
    for (const node of members) {
      const size = work.groups.find((group) => group.number === number)?.members.length ?? 0;
      if (!findGroupOf(work.groups, node) && size < maxGroupMembers)
        work = seat(work, { node, group: number });
    }
  return work;
}

/** Records a claim in place of the tab's earlier one. */
function claimSeat(document: RoomDocument, { node, seat }: SeatClaim): Partial<RoomDocument> {
  const work = requireGroupWork(document);
  // The tab may have been seated while its request was in flight.
  if (seat === null && hasSeat(document, node)) return {};
  if (!isClaimValid(document, { node, seat }))
    throw new QuorateError('not-allowed', 'This tab has a seat already, or that seat is gone.');
  const claims = [...listOtherClaims(work, node), { node, seat }].slice(-maxSeatClaims);
  return { groupWork: { ...work, claims } };
}

/** Declines a claim, or gives the seat to the claimant and revokes the absent key. It changes no run. */
function answerClaim(
  document: RoomDocument,
  { claim: { node, seat }, isConfirmed, admitted, checkpoint }: ChangeOf<'answerClaim'>,
  { version, requester }: ChangeContext,
): Partial<RoomDocument> {
  // Several tablemates may confirm at once.
  if (isConfirmed && document.replaced.some((key) => key.node === seat && key.by === node)) return {};
  const work = document.groupWork;
  if (work === null) return isConfirmed && seat !== null ? replaceStudent(version, seat, node, admitted) : {};
  const group = findGroupOf(work.groups, seat);
  if (group === undefined || !work.claims?.some((claim) => claim.node === node && claim.seat === seat))
    throw new QuorateError('conflict', 'That claim has been answered or withdrawn.');
  if (!isConfirmed) return { groupWork: { ...work, claims: listOtherClaims(work, node) } };
  const isTrusted = isHostOrCoHost(version.policy, requester);
  const groupWork = isTrusted ? addCheckpoint(work, group.number, checkpoint) : work;
  const next = replaceKey({ ...document, groupWork }, seat, node, requester);
  // A co-host must be dismissed first. See `maintainGroups`.
  if (isHostOrCoHost(version.policy, seat)) return next;
  return { ...next, ...removeMembers({ ...version, document: next }, [seat], admitted) };
}

/** In a room without groups, a teacher can confirm that a new key is an absent student's. It needs no claim. */
function replaceStudent(
  version: RoomDocumentVersion,
  former: NodeId,
  current: NodeId,
  admitted: readonly NodeId[],
): RoomDocument {
  const { document } = version;
  if (
    former === current ||
    [former, current].some((id) => document.removed.includes(id) || findSpare(document, id))
  )
    throw new QuorateError('conflict', 'One of those tabs is not a member.');
  const next = replaceKey(document, former, current);
  return { ...next, ...removeMembers({ ...version, document: next }, [former], admitted) };
}

/** Drops the claims and the replaced keys that a change of the seating or a removal has made obsolete. */
export function pruneSeats(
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
    groupWork: work?.claims
      ? { ...work, claims: work.claims.filter((claim) => isClaimValid(document, claim)) }
      : work,
    replaced,
  };
}

/** Transfers a seat, with everything that the teacher has imposed on its student or would undo by removing them. */
function replaceKey(
  document: RoomDocument,
  former: NodeId,
  current: NodeId,
  confirmedBy?: NodeId,
): RoomDocument {
  const { names, speedOverride, replaced, groupWork: work } = document;
  const assignment = work?.assignment ?? null;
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
      assignment: assignment && { ...assignment, formerSeats: assignment.formerSeats?.map(swapNode) ?? [] },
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
  return (
    !hasSeat(document, node) &&
    !document.removed.includes(node) &&
    !findSpare(document, node) &&
    (seat === null || hasSeat(document, seat))
  );
}

function hasSeat({ groupWork }: RoomDocument, node: NodeId): boolean {
  return findGroupOf(groupWork?.groups ?? [], node) !== undefined;
}
