import { Throttle } from '@quorate/shared/core';
import { listIssuers } from '@quorate/shared/wire';
import { dealToGroups, findGroupOf, getGroupCapacity } from '../../api/seating.js';
import type { DocumentChange } from '../document/changes.js';
import { maxCoHosts } from '../document/signed.js';
import { listPossibleSeats } from '../groups/seat-claims.js';
import type { Room } from '../room.js';
import { listStudents } from './groups.js';

const checkEveryMs = 250;

/**
 * Makes the changes for which nobody presses a button. The host's tab deals arriving students to groups. If the
 * host is a member itself, it also appoints its tablemates co-hosts, so that they can admit others without it.
 */
export function maintainGroups(room: Room): void {
  let isChanging = false;
  const check = (): void => {
    const change = isChanging
      ? null
      : (seatArrivals(room) ?? revokeReplacedCoHost(room) ?? appointTablemate(room));
    if (change === null) return;
    isChanging = true;
    room.change(change, (error) => {
      isChanging = false;
      if (error === null) checking.request();
      else console.warn(`The change ${change.kind} failed, and will be repeated: ${error.message}`);
    });
  };
  const checking = new Throttle(check, () => checkEveryMs, room.page.scheduler);
  room.onChange(() => {
    if (room.document?.groupWork) checking.request();
  });
  checking.request();
}

function seatArrivals(room: Room): DocumentChange | null {
  const work = room.document?.groupWork;
  if (work?.seating !== 'dealt' || !room.isActingHost) return null;
  const present = listStudents(room, work);
  const { tabs } = room.info();
  const arrivals = present.filter(
    (node) =>
      findGroupOf(work.groups, node) === undefined && listPossibleSeats(work, tabs, node).length === 0,
  );
  if (arrivals.length === 0) return null;
  const size = work.assignment === null ? work.size : getGroupCapacity(work.size);
  const groups = dealToGroups({ size, groups: work.groups }, arrivals, (member) => present.includes(member));
  return {
    kind: 'seat',
    seats: arrivals.map((node) => ({ node, group: findGroupOf(groups, node)?.number ?? null })),
  };
}

/** Dismisses and then removes a co-host's key that has lost its seat. It would otherwise outlast its student's removal. */
function revokeReplacedCoHost({ document, isHost, admission, holders }: Room): DocumentChange | null {
  if (!isHost || document === null) return null;
  const { charter, admission: rules } = admission.policy;
  for (const { node } of document.replaced) {
    if (charter.coHosts.includes(node)) return { kind: 'dismiss', node, holders: holders.listIds() };
    if (rules.formerCoHosts.includes(node) && !document.removed.includes(node))
      return { kind: 'remove', nodes: [node], holders: holders.listIds() };
  }
  return null;
}

function appointTablemate({ document, self, isHost, admission: { policy } }: Room): DocumentChange | null {
  const work = document?.groupWork;
  if (!isHost || !work?.includesHost || policy.charter.coHosts.length >= maxCoHosts) return null;
  // A co-host that the host has dismissed is not appointed again.
  const node = findGroupOf(work.groups, self)?.members.find(
    (member) => !listIssuers(policy).includes(member),
  );
  return node === undefined ? null : { kind: 'appoint', node };
}
