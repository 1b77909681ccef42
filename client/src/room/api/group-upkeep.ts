import { Throttle } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import { dealToGroups, findGroupOf, getGroupCapacity } from '../../api/seating.js';
import type { DocumentChange } from '../document/changes.js';
import { listPossibleSeats } from '../groups/seat-claims.js';
import type { Room } from '../room.js';
import { catchQuorateError } from '../tools/done.js';
import { listStudents } from './groups.js';
import { buildAssignedRun } from './new-run.js';

const checkEveryMs = 250;

/**
 * Makes the changes for which nobody presses a button. The host's tab deals arriving students to groups, and a
 * group's coordinator starts the first run of an assigned protocol.
 */
export function maintainGroups(room: Room): void {
  let isChanging = false;
  const check = (): void => {
    const change = isChanging
      ? null
      : (seatArrivals(room) ?? revokeReplacedCoHost(room) ?? startFirstRun(room));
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

function startFirstRun(room: Room): DocumentChange | null {
  const { document } = room;
  const isDue = document?.runs.length === 0 && document.groupWork?.assignment?.activity.kind === 'protocol';
  if (!isDue || room.groupSync.coordinator !== room.self) return null;
  const run = catchQuorateError(() => buildAssignedRun(room, document));
  // The group is too small for the protocol until another member arrives. Its Restart button shows the error.
  return run instanceof QuorateError ? null : { kind: 'start', run };
}
