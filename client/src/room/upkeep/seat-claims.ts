import type { GroupWork, SeatClaim } from '../../api/groups.js';
import { findGroupOf, formsStudyGroup } from '../../api/seating.js';
import type { TabInfo } from '../../api/types.js';
import { normalizeNameForComparison } from '../members/index.js';
import type { Room } from '../room.js';

export function findClaim({ claims }: GroupWork, node: string): SeatClaim | undefined {
  return claims?.find((claim) => claim.node === node);
}

function nameOf({ chosenName, name }: TabInfo): string {
  return normalizeNameForComparison(chosenName ?? name);
}

/** Returns a present tab whose name got a suffix because an absent student has it, and that student. */
export function findReturningStudent(tabs: readonly TabInfo[]): { node: string; seat: string } | undefined {
  const students = tabs.filter(
    (tab) => !(tab.host || tab.coHost || tab.watching || tab.holder || tab.replacedBy),
  );
  for (const tab of students.toReversed()) {
    if (tab.presence !== 'here' || tab.chosenName === undefined) continue;
    const absent = students.find((each) => each.presence === 'crashed' && nameOf(each) === nameOf(tab));
    if (absent) return { node: tab.id, seat: absent.id };
  }
  return undefined;
}

/** Returns the seated tabs that have the same name as `node`, or have replaced it. */
function listNamesakes({ groups }: GroupWork, tabs: readonly TabInfo[], node: string): TabInfo[] {
  const own = tabs.find(({ id }) => id === node);
  return tabs.filter(
    (tab) => own && findGroupOf(groups, tab.id) && (tab.id === own.replacedBy || nameOf(tab) === nameOf(own)),
  );
}

/**
 * Returns the seats that may belong to the student at an unseated tab: those with their name, then the absent ones.
 * A study group offers only the former, because its friends join while others are closing their tabs on purpose.
 */
export function listPossibleSeats(work: GroupWork, tabs: readonly TabInfo[], node: string): TabInfo[] {
  if (findGroupOf(work.groups, node) || findClaim(work, node)?.seat === null) return [];
  const namesakes = listNamesakes(work, tabs, node);
  if (formsStudyGroup(work)) return namesakes;
  const absent = tabs.filter(({ id, presence }) => presence === 'crashed' && findGroupOf(work.groups, id));
  return [...new Set([...namesakes, ...absent])];
}

/** Returns whether an unseated tab has claimed a seat, or has a seated student's name and has not said that it is new. */
export function seemsToHaveSeat(work: GroupWork, tabs: readonly TabInfo[], node: string): boolean {
  if (findGroupOf(work.groups, node)) return false;
  const claim = findClaim(work, node);
  return claim ? claim.seat !== null : listNamesakes(work, tabs, node).length > 0;
}

/** Returns the present tabs that belong in a group, in the order in which they joined. */
export function listStudents(
  room: Room,
  { includesHost, groups }: Pick<GroupWork, 'includesHost' | 'groups'>,
): string[] {
  // A study group's co-hosts are its members, and one who has left may come back.
  const hasTeachers = !includesHost || groups.length !== 1;
  const takesPart = ({ id, host, coHost, replacedBy }: TabInfo): boolean =>
    (host ? includesHost : !(coHost && hasTeachers) || replacedBy !== undefined) ||
    findGroupOf(groups, id) !== undefined;
  // A spare's own record has no browser, which identifies it even if this tab's room document lacks its entry.
  const isPerson = ({ watching, holder, browser }: TabInfo): boolean =>
    !watching && !holder && browser !== '';
  const tabs = room.info().tabs.filter((tab) => isPerson(tab) && tab.presence === 'here' && takesPart(tab));
  return room.reachability.inOrderOfJoining(tabs.map(({ id }) => id));
}
