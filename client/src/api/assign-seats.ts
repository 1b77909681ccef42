import type { Group, GroupWork } from './groups.js';
import { findGroupOf, maxGroupMembers, maxGroups } from './seating.js';

/** The range of group sizes that the labs are designed for. */
const usualSize = { min: 3, max: 6 } as const;

type Seating = Pick<GroupWork, 'size' | 'groups'>;

/** Adds nodes to a study group until it is full. A second group would separate friends who share a table. */
export function addToStudyGroup(groups: readonly Group[], nodes: readonly string[]): readonly Group[] {
  const { number = 1, members = [] } = groups[0] ?? {};
  return nodes
    .filter((node) => !members.includes(node))
    .slice(0, maxGroupMembers - members.length)
    .reduce((seated, node) => moveToGroup(seated, node, number), groups);
}

/** Returns the groups with `node` in the group `number`, or in none if that is null. Omits empty groups. */
export function moveToGroup(groups: readonly Group[], node: string, number: number | null): readonly Group[] {
  if ((findGroupOf(groups, node)?.number ?? null) === number) return groups;
  const isNew = number !== null && !groups.some((group) => group.number === number);
  return [...groups, ...(isNew ? [{ number, members: [] }] : [])]
    .map(({ number: each, members }: Group) => ({
      number: each,
      members: each === number ? [...members, node] : members.filter((id) => id !== node),
    }))
    .filter(({ members }) => members.length > 0)
    .sort((a, b) => a.number - b.number);
}

/** Adds each node to the smallest group that has fewer than `size` members, or else to a new group. */
export function dealToGroups({ size, groups }: Seating, nodes: readonly string[]): readonly Group[] {
  return nodes.reduce((dealt, node) => {
    const limit = dealt.length === maxGroups ? maxGroupMembers : size;
    const smallest = sortBySize(dealt).find(({ members }) => members.length < limit);
    return moveToGroup(dealt, node, smallest?.number ?? findFreeNumber(dealt));
  }, groups);
}

/**
 * Deals the students who have no seat, and moves nobody else. A new group that would be too small is dealt to the
 * others if they have space, so nine students in fours become groups of five and four.
 */
export function completeSeating({ size, groups }: Seating, students: readonly string[]): readonly Group[] {
  const unseated = students.filter((node) => findGroupOf(groups, node) === undefined);
  const dealt = dealToGroups({ size, groups }, unseated);
  const leftover = dealt.find(
    ({ members }) => members.length < size && members.every((node) => unseated.includes(node)),
  );
  if (leftover === undefined) return dealt;
  const capacity = Math.max(size, usualSize.max);
  const others = dealt.filter((group) => group !== leftover);
  const space = others.reduce((sum, { members }) => sum + Math.max(0, capacity - members.length), 0);
  return leftover.members.length > space
    ? fillGroup(dealt, leftover, Math.min(size, usualSize.min), unseated)
    : dealToGroups({ size: capacity, groups: others }, leftover.members);
}

/** Moves the last arrivals of the largest groups to `group` until it has `size` members, if they are `movable`. */
function fillGroup(
  groups: readonly Group[],
  group: Group,
  size: number,
  movable: readonly string[],
): readonly Group[] {
  let result = groups;
  for (let count = group.members.length; count < size; count += 1) {
    const last = sortBySize(result).at(-1)?.members.slice(size).at(-1);
    if (last !== undefined && movable.includes(last)) result = moveToGroup(result, last, group.number);
  }
  return result;
}

function sortBySize(groups: readonly Group[]): readonly Group[] {
  return [...groups].sort((a, b) => a.members.length - b.members.length);
}

function findFreeNumber(groups: readonly Group[]): number {
  const gap = groups.findIndex(({ number }, i) => number !== i + 1);
  return (gap === -1 ? groups.length : gap) + 1;
}
