import { maxVoters } from '@quorate/protocols/core';
import type { Group, GroupWork, SeatClaim } from './groups.js';

/** Highest group number. A full room in groups of three fits. */
export const maxGroups = 48;
/** Maximum number of members of a group, including those whose tabs have closed permanently. */
export const maxGroupMembers = maxVoters;

export function findGroupOf(groups: readonly Group[], node: string): Group | undefined {
  return groups.find(({ members }) => members.includes(node));
}

export function listSeated(work: GroupWork | null | undefined): string[] {
  return work?.groups.flatMap(({ members }) => members) ?? [];
}

/** Returns whether the room is one group that includes the host, as "Start a cluster" creates it. */
export function formsStudyGroup(work: GroupWork | null | undefined): boolean {
  return work?.includesHost === true && work.groups.length <= 1;
}

/**
 * Returns whether only a teacher or a confirmed claim can change who sits where. A member controls its group, so a
 * student who could take any seat could disturb every group.
 */
export function isSeatingFixed(work: GroupWork): boolean {
  return (work.hasStarted === true || work.assignment !== null) && !formsStudyGroup(work);
}

/** Returns the group whose members may answer a claim, if it has any. */
export function findClaimedGroup(groups: readonly Group[], { seat, group }: SeatClaim): Group | undefined {
  return seat === null ? groups.find(({ number }) => number === group) : findGroupOf(groups, seat);
}
