import { defaultProtocolName } from '@quorate/shared/manifest';
import { QuorateError } from '../../api/error.js';
import { divideTabsIntoGroups, maxGroups } from '../../api/plan-groups.js';
import type { GroupInfo, GroupOptions, GroupsApi, TabInfo } from '../../api/types.js';
import { requireProtocol } from '../../api/validation.js';
import type { ObservedRuns } from '../../monitor/observed-runs.js';
import { getRunMembership } from '../../monitor/run-membership.js';
import { findActiveRun, listActiveRuns, type RoomDocument } from '../document/document.js';
import type { Room } from '../room.js';
import { changeRoomDocument, restartCrashedNodes } from './async-commands.js';
import { checkVoters } from './checks.js';
import { buildNewRunEntry } from './new-run.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** Returns a group's English name for the API. The UI has its own localised names. */
export function formatEnglishGroupName(number: number): string {
  return `Group ${number}`;
}

/** Implements `window.quorate.groups`, the scripting API that splits a room's tabs into separate clusters. */
export class RoomGroupsApi implements GroupsApi {
  readonly #preconditions: RoomApiPreconditions;
  readonly #observed: () => ObservedRuns | null;

  constructor(preconditions: RoomApiPreconditions, observed: () => ObservedRuns | null) {
    this.#preconditions = preconditions;
    this.#observed = observed;
  }

  list(): readonly GroupInfo[] {
    const { room } = this.#preconditions;
    if (room === null) return [];
    const [own, shown] = [room.run?.id, room.runInView?.id];
    return listActiveRuns(room.document).flatMap((run): readonly GroupInfo[] => {
      if (run.group === null) return [];
      const seen = this.#observed()?.of(run.id) ?? null;
      const { leader = null, epoch = 0, lastIndex = 0, commitIndex = 0 } = seen?.clusterStatus(null) ?? {};
      return [
        {
          run: run.id,
          number: run.group,
          name: formatEnglishGroupName(run.group),
          protocol: run.protocol,
          voters: getRunMembership(run, seen).voters,
          leader,
          epoch,
          lastIndex,
          commitIndex,
          decided: seen?.decided() ?? [],
          nodes: seen?.nodes() ?? {},
          speed: run.speed,
          paused: run.paused,
          faults: run.faults,
          own: run.id === own,
          shown: run.id === shown,
        },
      ];
    });
  }

  async split(
    how: number | readonly (readonly string[])[],
    given: GroupOptions = {},
  ): Promise<readonly string[]> {
    const { room, document } = this.#preconditions.requireControl();
    const { protocol = defaultProtocolName, options } = given;
    const found = requireProtocol(protocol);
    const lists = resolveGroups(room, document, how, found.voters.min);
    if (listActiveRuns(document).length + lists.length > maxGroups)
      throw new QuorateError('too-large', `At most ${maxGroups} groups can run at a time.`);
    const groups = lists.map((list) => checkVoters(room, list ?? [], found.voters.min, found.voters.max));
    const all = groups.flat();
    if (new Set(all).size !== all.length)
      throw new QuorateError('bad-voters', 'A tab is listed in two groups.');
    const runs = groups.map((voters, i) =>
      buildNewRunEntry(room, document, found, { voters, options, group: i + 1 }),
    );
    await restartCrashedNodes(room, (node) => all.includes(node));
    await changeRoomDocument(room, { kind: 'split', runs });
    return runs.map(({ id }) => id);
  }

  async stop(runId?: string): Promise<void> {
    if (runId !== undefined) {
      const { room, run } = this.#preconditions.requireRunControl(runId);
      return changeRoomDocument(room, { kind: 'stopGroups', runs: [run.id] });
    }
    const { room, document } = this.#preconditions.requireControl();
    const runs = listActiveRuns(document).flatMap(({ id, group }) => (group === null ? [] : [id]));
    if (runs.length === 0)
      throw new QuorateError('not-running', 'No groups are running. Split the room first.');
    return changeRoomDocument(room, { kind: 'stopGroups', runs });
  }

  show(run?: string): void {
    const room = this.#preconditions.requireRoom();
    if (run !== undefined && findActiveRun(room.document, run) === null)
      throw new QuorateError('not-running', `Run ${String(run)} is not active.`);
    room.show(run ?? null);
  }
}

/**
 * Returns the members of each new group: the given lists, or the free tabs divided into groups of the given
 * size.
 */
function resolveGroups(
  room: Room,
  document: RoomDocument,
  how: number | readonly (readonly string[])[],
  minVoters: number,
): readonly (readonly string[])[] {
  if (Array.isArray(how) && how.length > 0) return how;
  if (typeof how !== 'number' || !Number.isSafeInteger(how) || (how !== 1 && how < minVoters)) {
    throw new QuorateError(
      'bad-voters',
      `Pass a group size (1, or at least ${minVoters}) or lists of node ids.`,
    );
  }
  const free = freeTabs(room, document);
  const { groups } = divideTabsIntoGroups(free, how);
  if (groups.length > 0) return groups;
  throw new QuorateError(
    'bad-voters',
    `A group of ${how} needs more tabs than the ${free.length} that are free.`,
  );
}

/** Returns the tabs that are in no group, in join order. */
function freeTabs(room: Room, document: RoomDocument): readonly TabInfo[] {
  const taken = new Set(listActiveRuns(document).flatMap(({ servers }) => servers));
  const { tabs } = room.info();
  const order = room.reachability.inOrderOfJoining(tabs.map(({ id }) => id));
  return order.flatMap((id) => tabs.find((tab) => tab.id === id && !taken.has(id)) ?? []);
}
