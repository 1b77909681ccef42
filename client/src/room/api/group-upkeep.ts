import { Throttle } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import {
  dealToGroups,
  findGroupOf,
  getGroupCapacity,
  maxGroupMembers,
  moveToGroup,
} from '../../api/seating.js';
import type { TabInfo } from '../../api/types.js';
import type { DocumentChange } from '../document/changes.js';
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
    const change = isChanging ? null : (seatArrivals(room) ?? startFirstRun(room));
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
  const arrivals = present.filter((node) => findGroupOf(work.groups, node) === undefined);
  if (arrivals.length === 0) return null;
  const { tabs } = room.info();
  const size = work.assignment === null ? work.size : getGroupCapacity(work.size);
  const groups = arrivals.reduce((seated, node) => {
    const former = findGroupOf(seated, findFormerTab(tabs, node) ?? '');
    return former !== undefined && former.members.length < maxGroupMembers
      ? moveToGroup(seated, node, former.number)
      : dealToGroups({ size, groups: seated }, [node], (member) => present.includes(member));
  }, work.groups);
  return {
    kind: 'seat',
    seats: arrivals.map((node) => ({ node, group: findGroupOf(groups, node)?.number ?? null })),
  };
}

/** Returns a closed tab with the same name. A student who closes a private window returns as a new node. */
function findFormerTab(tabs: readonly TabInfo[], node: string): string | undefined {
  const nameOf = (tab?: TabInfo): string | undefined => tab?.chosenName ?? tab?.name;
  const name = nameOf(tabs.find(({ id }) => id === node));
  return tabs.findLast((tab) => tab.presence !== 'here' && nameOf(tab) === name)?.id;
}

function startFirstRun(room: Room): DocumentChange | null {
  const { document } = room;
  const isDue = document?.runs.length === 0 && document.groupWork?.assignment?.activity.kind === 'protocol';
  if (!isDue || room.groupSync.coordinator !== room.self) return null;
  const run = catchQuorateError(() => buildAssignedRun(room, document));
  // The group is too small for the protocol until another member arrives. Its Restart button shows the error.
  return run instanceof QuorateError ? null : { kind: 'start', run };
}
