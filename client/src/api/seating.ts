import type { Group, GroupWork } from './groups.js';
import { maxVoters } from './limits.js';

/** Highest group number. A full room in groups of three fits. */
export const maxGroups = 48;
/** Maximum number of members of a group, including those whose tabs have closed for good. */
export const maxGroupMembers = maxVoters;
/** The range of group sizes that the labs are designed for. */
const usualSize = { min: 3, max: 6 } as const;

type Seating = Pick<GroupWork, 'size' | 'groups'>;

export function findGroupOf(groups: readonly Group[], node: string): Group | undefined {
  return groups.find(({ members }) => members.includes(node));
}

/** Returns the number of members beyond which nobody is dealt to a group. */
export function getGroupCapacity(size: number): number {
  return Math.max(size, usualSize.max);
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

/**
 * Adds each node to a group that has fewer than `size` members, or else to a new group. It chooses the group with the
 * fewest members present, but avoids one in which the node would be alone.
 */
export function dealToGroups(
  { size, groups }: Seating,
  nodes: readonly string[],
  isPresent: (node: string) => boolean = () => true,
): readonly Group[] {
  const rank = ({ members }: Group): number => members.filter(isPresent).length || maxGroupMembers;
  return nodes.reduce((dealt, node) => {
    const [smallest] = dealt
      .filter(({ members }) => members.length < (dealt.length === maxGroups ? maxGroupMembers : size))
      .sort((a, b) => rank(a) - rank(b));
    return moveToGroup(dealt, node, smallest?.number ?? findFreeNumber(dealt));
  }, groups);
}

/**
 * Returns the groups with which an activity starts: they contain exactly the tabs in `present`. A group that is
 * too small is dealt to the others if they have space, so nine students in fours become groups of five and four.
 * A table that its members chose is kept if it has at least three of them.
 */
export function completeSeating(
  { size, groups, seating }: Seating & Pick<GroupWork, 'seating'>,
  present: readonly string[],
): readonly Group[] {
  const absent = groups.flatMap(({ members }) => members.filter((node) => !present.includes(node)));
  let result = dealToGroups(
    { size, groups: absent.reduce((left, node) => moveToGroup(left, node, null), groups) },
    present.filter((node) => findGroupOf(groups, node) === undefined),
  );
  const minSize = seating === 'choice' ? Math.min(size, usualSize.min) : size;
  const capacity = getGroupCapacity(size);
  for (;;) {
    const [smallest] = sortBySize([...result].reverse());
    const others = result.filter((group) => group !== smallest);
    const space = others.reduce((sum, { members }) => sum + Math.max(0, capacity - members.length), 0);
    if (smallest === undefined || smallest.members.length >= minSize) return result;
    if (smallest.members.length > space)
      return fillGroup(result, smallest, Math.min(size, usualSize.min), seating);
    result = dealToGroups({ size: capacity, groups: others }, smallest.members);
  }
}

/** Moves the last arrivals of the largest groups to `group` until it has `size` members, unless they chose their seats. */
function fillGroup(
  groups: readonly Group[],
  group: Group,
  size: number,
  seating: GroupWork['seating'],
): readonly Group[] {
  let result = groups;
  for (let count = group.members.length; count < size && seating === 'dealt'; count += 1) {
    const spare = sortBySize(result).at(-1)?.members.slice(size).at(-1);
    if (spare !== undefined) result = moveToGroup(result, spare, group.number);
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
