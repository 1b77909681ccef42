import { allowsReconfiguration } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { isNodeUp, isTabResponding } from './availability.js';
import { canFormQuorum, getCommandWaitReason, hasQuorum } from './majorities.js';
import type { ActiveFault, ClusterStatus, RoomInfo } from './types.js';

/* What happens to a group's free cluster if this tab leaves it. */

type Table = Pick<RoomInfo, 'tabs' | 'group' | 'excluded' | 'situation'>;

/** The error codes of `groups.handOver`, with their messages. */
export const handOverErrorMessages = {
  unsupported:
    'This run has fixed members, so no node can replace this one. A node that leaves counts as crashed.',
  stopped: 'The run is paused, so its voters cannot change. Resume it first: quorate.resume().',
  unreachable: 'The voters cannot change, because the current or the remaining ones have no quorum.',
} as const;

export type HandOverObstacle = keyof typeof handOverErrorMessages;

/** Returns the other members who intend to stay, whether or not they are present. */
export function listStayingMembers({ tabs, group, excluded }: Table): readonly string[] {
  const isGoing = (member: string): boolean =>
    tabs.some(
      ({ id, self, isLeaving, presence }) => id === member && (self || isLeaving || presence === 'left'),
    );
  return group?.members.filter((member) => !excluded.includes(member) && !isGoing(member)) ?? [];
}

/** Returns why the cluster cannot replace this tab's nodes now, or null if it can. */
export function findHandOverObstacle(
  status: ClusterStatus,
  table: Table,
  faults: readonly Pick<ActiveFault, 'fault'>[],
): HandOverObstacle | null {
  const { tabs } = table;
  if (table.situation || !allowsReconfiguration(findManifest(status.protocol ?? ''), status.options))
    return 'unsupported';
  if (status.paused) return 'stopped';
  const reachesQuorum = (voter: string): boolean => {
    const seenByVoter = tabs.map((tab) => ({ ...tab, self: tab.id === voter }));
    return !['no-majority', 'partitioned'].includes(getCommandWaitReason(status, seenByVoter, faults));
  };
  const staying = listStayingMembers(table);
  const present = tabs.filter((tab) => staying.includes(tab.id) && isTabResponding(tab));
  const isUp = (node: string): boolean => present.some((tab) => tab.id === node && isNodeUp(tab));
  const canContinue = present.length > 0 && canFormQuorum(staying, isUp);
  return canContinue && status.voters.some(reachesQuorum) ? null : 'unreachable';
}

/** Returns whether the log survives if this tab leaves at once, which it does if the staying voters are a quorum. */
export function doesLogSurviveLeaving(status: ClusterStatus, table: Table): boolean {
  const staying = listStayingMembers(table);
  const stays = (node: string): boolean =>
    staying.includes(table.tabs.find(({ id }) => id === node)?.holder ?? node);
  return hasQuorum(status, stays);
}
