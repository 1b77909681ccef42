import { type NodeId, nextCounter, type RunId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import { groupsMax } from '../../api/plan-groups.js';
import { changeRun, type RoomDocument, type RunEntry, runsOn, withRun } from './document.js';

type Runs = RoomDocument['runs'];

/**
 * Returns the runs after starting all these groups in one version. A group keeps its number unless it is
 * already taken. Throws a `QuorateError` if a room-wide run is active or a node is already in another group.
 */
export function splitAfter(document: RoomDocument, groups: readonly RunEntry[]): Runs {
  let { runs } = document;
  for (const group of groups) {
    const on = runsOn({ ...document, runs });
    refuseSecond(on.filter((run) => run.group === null));
    refuseMembers(on, [...group.servers, ...group.voters]);
    if (on.length >= groupsMax)
      throw new QuorateError('too-large', `At most ${groupsMax} groups can run at a time.`);
    runs = withRun(runs, { ...group, group: numberFor(group.group, on) });
  }
  return runs;
}

/**
 * Returns the runs after stopping those of the given groups that are still active. Throws a `QuorateError` if
 * none is.
 */
export function stoppedAfter({ runs }: RoomDocument, ids: readonly RunId[]): Runs {
  const isMeant = ({ id, running, group }: RunEntry): boolean =>
    running && group !== null && ids.includes(id);
  if (!runs.some(isMeant)) throw new QuorateError('not-running', 'Those groups have been stopped.');
  return runs.map((run) => (isMeant(run) ? { ...run, running: false } : run));
}

/** Returns the runs after these former voters have left the group, which frees them to join another. */
export function leftAfter({ runs }: RoomDocument, group: RunEntry, nodes: readonly NodeId[]): Runs {
  const servers = group.servers.filter((node) => !nodes.includes(node));
  if (servers.length === 0) throw new QuorateError('bad-voters', 'A group must keep at least one member.');
  return changeRun(runs, group.id, { servers });
}

/** Throws a `QuorateError` if any of these nodes belongs to a group other than `group`. */
export function refuseStrangers(document: RoomDocument, group: RunEntry, nodes: readonly NodeId[]): void {
  const others = runsOn(document).filter(({ id }) => id !== group.id);
  refuseMembers(others, nodes);
}

function refuseMembers(on: readonly RunEntry[], nodes: readonly NodeId[]): void {
  for (const { group, servers } of on) {
    const member = group === null ? undefined : nodes.find((node) => servers.includes(node));
    if (member === undefined) continue;
    throw new QuorateError(
      'in-another-group',
      `${member} is already in group ${group}; a node can be in only one group at a time.`,
    );
  }
}

/** Throws an `already-running` `QuorateError` unless the list of active runs is empty. */
export function refuseSecond([run]: readonly RunEntry[]): void {
  if (run === undefined) return;
  throw new QuorateError('already-running', `${run.protocol} is already running. Stop it first: quorate.stop().`);
}

/** Returns a group's preferred number, or the next free one. */
function numberFor(wished: number | null, on: readonly RunEntry[]): number {
  const taken = new Set(on.map(({ group }) => group));
  let number = wished ?? 1;
  while (taken.has(number)) number = nextCounter(number);
  return number;
}
