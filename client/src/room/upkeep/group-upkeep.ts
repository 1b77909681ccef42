import type { NodeId } from '@quorate/protocols/core';
import { isHostOrCoHost, listIssuers } from '@quorate/runtime/wire';
import { addToStudyGroup, dealToGroups } from '../../api/assign-seats.js';
import { QuorateError } from '../../api/error.js';
import { findGroupOf, formsStudyGroup, isSeatingFixed } from '../../api/seating.js';
import type { Room } from '../room.js';
import {
  checkDocumentChangePermission,
  type DocumentChange,
  type DoneCallback,
  getCurrentKey,
  isListExtensible,
  maxCoHosts,
} from '../state/index.js';
import { checkOnChange } from './check-on-change.js';
import { recordDeparture } from './record-departure.js';
import { listPossibleSeats, listStudents } from './seat-claims.js';

/**
 * Makes the changes for which nobody presses a button. Until the seating is fixed, the acting host deals
 * arriving students to groups. If it is a member itself, it also appoints its tablemates co-hosts, so that they can admit others without it.
 */
export function maintainGroups(room: Room): void {
  const claims = new ClaimChecker(room);
  room.commands.checkClaim = (change, by) => claims.check(change, by);
  let isChanging = false;
  const check = (): void => {
    claims.recordTablemates();
    if (isChanging) return;
    const change =
      declineObsoleteClaim(room) ??
      seatArrivals(room) ??
      revokeReplacedCoHost(room) ??
      appointTablemate(room);
    if (change === null) return;
    isChanging = true;
    const done: DoneCallback = (error) => {
      isChanging = false;
      if (error === null) requestCheck();
      else console.warn(`The change ${change.kind} failed, and will be repeated: ${error.message}`);
    };
    if (change.kind === 'vacateSeat') recordDeparture(room, change, done);
    else room.change(change, done, { isAutomatic: true });
  };
  const requestCheck = checkOnChange(
    room,
    () => Boolean(room.document?.groupWork || room.document?.replaced.length),
    check,
  );
  requestCheck();
}

/** A claim ends when the seat's student returns. It could otherwise be confirmed during their next reload. */
function declineObsoleteClaim({ document, isActingHost, reachability }: Room): DocumentChange | null {
  const claim = document?.groupWork?.claims?.find(
    ({ seat }) => seat !== null && reachability.isConfirmed(seat) && !reachability.isLingering(seat),
  );
  return isActingHost && claim
    ? { kind: 'answerClaim', claim, isConfirmed: false, admitted: [], checkpoint: null }
    : null;
}

function seatArrivals(room: Room): DocumentChange | null {
  const work = room.document?.groupWork;
  if (work?.seating !== 'dealt' || isSeatingFixed(work) || !room.isActingHost) return null;
  const { tabs } = room.info();
  const arrivals = listStudents(room, work).filter(
    (node) =>
      findGroupOf(work.groups, node) === undefined && listPossibleSeats(work, tabs, node).length === 0,
  );
  const groups = formsStudyGroup(work)
    ? addToStudyGroup(work.groups, arrivals)
    : dealToGroups(work, arrivals);
  const seats = arrivals.flatMap((node) => {
    const group = findGroupOf(groups, node)?.number;
    return group === undefined ? [] : { node, group };
  });
  if (seats.length > 0) return { kind: 'seat', seats };
  // A lab still names a player who has left, so it gives up their seat only for someone who is waiting.
  const leaver = tabs.find(({ id, presence }) => presence === 'left' && findGroupOf(work.groups, id));
  const isSeatFree = arrivals.length > 0 || work.assignment?.activity.kind === 'protocol';
  return isSeatFree && leaver ? { kind: 'vacateSeat', node: leaver.id } : null;
}

/** Dismisses a co-host's key that has lost its seat, which also removes it. It would otherwise outlast its student's removal. */
function revokeReplacedCoHost({ roomVersion, self, isActingHost, admitted }: Room): DocumentChange | null {
  const key = roomVersion?.document.replaced.find(
    ({ node }) =>
      roomVersion.coHostList.coHosts.includes(node) &&
      checkDocumentChangePermission(roomVersion, self, { kind: 'dismiss', node }) === null,
  );
  return isActingHost && key ? { kind: 'dismiss', node: key.node, ...admitted.listVerified() } : null;
}

function appointTablemate({
  roomVersion,
  self,
  isActingHost,
  reachability,
  admission: { policy },
}: Room): DocumentChange | null {
  const work = roomVersion?.document.groupWork;
  if (!isActingHost || !work?.includesHost || policy.coHostList.coHosts.length >= maxCoHosts) return null;
  if (roomVersion === null || !isListExtensible(roomVersion)) return null;
  // A dismissed co-host is not appointed again.
  const node = findGroupOf(work.groups, self)?.members.find(
    (member) => reachability.isPresent(member) && !listIssuers(policy).includes(member),
  );
  return node === undefined ? null : { kind: 'appoint', node };
}

/** Checks what the room document does not show about a claim to a seat. */
class ClaimChecker {
  readonly #room: Room;
  /** The members of each student's table when this tab last saw that student. */
  #tablemates = new Map<NodeId, readonly NodeId[]>();

  constructor(room: Room) {
    this.#room = room;
  }

  /** Call this whenever the seating or a tab's presence has changed. */
  recordTablemates(): void {
    const { document, reachability, isSigner } = this.#room;
    const groups = (isSigner && document?.groupWork?.groups) || [];
    // Members are listed in the order in which they sat down, which is all that a reloaded tab knows.
    const recall = (node: NodeId, i: number, members: readonly NodeId[]) =>
      [
        node,
        reachability.isPresent(node) ? members : (this.#tablemates.get(node) ?? members.slice(0, i)),
      ] as const;
    this.#tablemates = new Map(groups.flatMap(({ members }) => members.map(recall)));
  }

  /** Returns why `by` cannot make this change, or null if it can or the change does not concern a claim. */
  check(change: DocumentChange, by: NodeId): QuorateError | null {
    if (change.kind === 'answerClaim' && change.isConfirmed)
      return this.#checkAbsence(change.claim.seat) ?? this.#checkConfirmer(change.claim.seat, by);
    if (change.kind !== 'claimSeat' && change.kind !== 'join') return null;
    const tab = this.#room.info().tabs.find(({ id }) => id === change.node);
    // A student may choose a group before their record has arrived.
    if (tab?.watching || (tab === undefined && change.kind === 'claimSeat'))
      return new QuorateError('watching', 'An observer cannot join a group.');
    return change.kind === 'join' ? null : this.#checkAbsence(change.seat);
  }

  #checkAbsence(seat: NodeId | null): QuorateError | null {
    const { reachability } = this.#room;
    if (seat === null || reachability.isLingering(seat)) return null;
    if (!reachability.hasMemberList && !reachability.isInScope(seat))
      return new QuorateError('unreachable', 'The server is not connected.');
    return reachability.isPresent(seat) ? new QuorateError('not-allowed', 'That student is present.') : null;
  }

  /** Without this check, anyone could sit down beside an absent student and confirm their own second key. */
  #checkConfirmer(seat: NodeId | null, by: NodeId): QuorateError | null {
    const { document, admission } = this.#room;
    const isStranger = this.#tablemates
      .get(seat ?? '')
      ?.every((node) => getCurrentKey(document, node) !== by);
    return isStranger && !isHostOrCoHost(admission.policy, by)
      ? new QuorateError(
          'not-host',
          'The host’s tab has not seen you at a table with that student. Ask another member or the host.',
        )
      : null;
  }
}
