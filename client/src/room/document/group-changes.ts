import { type NodeId, nextCounterValue, type RunId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import { maxGroups } from '../../api/plan-groups.js';
import { listActiveRuns, type RoomDocument, type RunEntry, updateRun, upsertRun } from './document.js';

type Runs = RoomDocument['runs'];

/**
 * Returns the room's list of runs after starting all these groups. Each group gets the number that it asks
 * for, unless that is taken. Throws a `QuorateError` if a room-wide run is active or a node is already in
 * another group.
 */
export function startGroups(document: RoomDocument, groups: readonly RunEntry[]): Runs {
  let { runs } = document;
  for (const group of groups) {
    const active = listActiveRuns({ ...document, runs });
    assertNoActiveRuns(active.filter((run) => run.group === null));
    assertNotMembers(active, [...group.servers, ...group.voters]);
    if (active.length >= maxGroups)
      throw new QuorateError('too-large', `At most ${maxGroups} groups can run at a time.`);
    runs = upsertRun(runs, { ...group, group: numberFor(group.group, active) });
  }
  return runs;
}

/**
 * Returns the list of runs with the given groups stopped. Throws a `QuorateError` if none of them was active.
 */
export function stopGroups({ runs }: RoomDocument, ids: readonly RunId[]): Runs {
  const isSelected = ({ id, running, group }: RunEntry): boolean =>
    running && group !== null && ids.includes(id);
  if (!runs.some(isSelected)) throw new QuorateError('not-running', 'Those groups have been stopped.');
  return runs.map((run) => (isSelected(run) ? { ...run, running: false } : run));
}

/** Returns the runs after these former voters have left the group, which frees them to join another. */
export function removeGroupMembers({ runs }: RoomDocument, group: RunEntry, nodes: readonly NodeId[]): Runs {
  const servers = group.servers.filter((node) => !nodes.includes(node));
  if (servers.length === 0) throw new QuorateError('bad-voters', 'A group must keep at least one member.');
  return updateRun(runs, group.id, { servers });
}

/** Throws a `QuorateError` if any of these nodes belongs to a group other than `group`. */
export function assertNotInOtherGroup(
  document: RoomDocument,
  group: RunEntry,
  nodes: readonly NodeId[],
): void {
  const others = listActiveRuns(document).filter(({ id }) => id !== group.id);
  assertNotMembers(others, nodes);
}

function assertNotMembers(active: readonly RunEntry[], nodes: readonly NodeId[]): void {
  for (const { group, servers } of active) {
    const member = group === null ? undefined : nodes.find((node) => servers.includes(node));
    if (member === undefined) continue;
    throw new QuorateError(
      'in-another-group',
      `${member} is already in group ${group}; a node can be in only one group at a time.`,
    );
  }
}

/** Throws an `already-running` `QuorateError` unless the list of active runs is empty. */
export function assertNoActiveRuns([run]: readonly RunEntry[]): void {
  if (run === undefined) return;
  throw new QuorateError(
    'already-running',
    `${run.protocol} is already running. Stop it first: quorate.stop().`,
  );
}

/** Returns a group's preferred number, or the next free one. */
function numberFor(preferred: number | null, active: readonly RunEntry[]): number {
  const taken = new Set(active.map(({ group }) => group));
  let number = preferred ?? 1;
  while (taken.has(number)) number = nextCounterValue(number);
  return number;
}
