import { hasChangedQuorum, type NodeId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { Room } from '../../room.js';
import { isFreeCluster, listSpares, type RunEntry } from '../../state/index.js';

/* Who votes in a group's free cluster: every member, present or not, and as many spare nodes as those lack. */

/**
 * Returns whether a run and its repetitions keep their number of voters, so that an arrival is only a client. A situation
 * has that many lines, and a changed quorum could become unsafe or impossible with any other number.
 */
export function hasFixedSize({ situation, options }: RunEntry): boolean {
  return situation !== undefined || hasChangedQuorum(options);
}

/** Returns whether a run's voters can follow the table without a new run. */
export function canChangeVoters(run: RunEntry): boolean {
  return !hasFixedSize(run) && findManifest(run.protocol)?.voters.canChange === true;
}

/** Returns whether a member's page answers this one. The server's list alone also names a phone that has locked. */
export function isAtTable(room: Room, node: NodeId): boolean {
  return room.isResponding(node) && (node === room.self || room.reachability.peers.has(node));
}

/** Returns the members who have left, or without whom the group has continued, and who have not come back. */
export function listExcluded(room: Room): NodeId[] {
  const recorded = room.groupSync.excluded;
  return (room.document?.group?.members ?? []).filter(
    (node) => room.reachability.hasLeft(node) || (recorded.includes(node) && !isAtTable(room, node)),
  );
}

/**
 * Returns the members who should be voters. An absent one is a crashed voter, and one who is leaving
 * is none. A member's program has only its author and those who have agreed to join it.
 */
export function listPeople(room: Room, isForProgram = room.run?.protocol === 'custom'): NodeId[] {
  const excluded = listExcluded(room);
  const activity = room.document?.groupWork?.assignment?.activity;
  const author: unknown =
    isForProgram && activity?.kind === 'protocol' ? Object(activity.options).author : undefined;
  const isVoter = (node: NodeId): boolean => {
    const { isLeaving, joinsProgram } = room.presence.roster.get(node) ?? {};
    return !isLeaving && (author === undefined || author === node || joinsProgram === true);
  };
  return room.document?.group?.members.filter((node) => !excluded.includes(node) && isVoter(node)) ?? [];
}

/** Returns the people who are present and are not among `servers`, in a free cluster that will add them. */
export function listNewcomers(room: Room, servers: readonly NodeId[]): NodeId[] {
  if (!isFreeCluster(room.document) || (room.runInView && hasFixedSize(room.runInView))) return [];
  return listPeople(room).filter((node) => !servers.includes(node) && isAtTable(room, node));
}

/** Chooses the person who runs new spares. Those of an earlier holder need not be registered again. */
export function chooseHolder(room: Room, people: readonly NodeId[]): NodeId {
  const present = people.filter((node) => room.isResponding(node));
  return listSpares(room.document, present).at(-1)?.holder ?? present[0] ?? room.self;
}
