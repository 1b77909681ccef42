import { majority } from '@quorate/protocols/core';
import { affectsLink, type FaultWithId } from '@quorate/runtime/faults';
import type { ClusterStatus } from './types.js';

/**
 * Returns the voter set that lacks a majority of present nodes, or null if there is none. During a membership
 * change there are two voter sets, and a decision needs a majority of both.
 */
export function findVoterSetWithoutMajority(
  { voters, incoming }: Pick<ClusterStatus, 'voters' | 'incoming'>,
  isPresent: (node: string) => boolean,
): readonly string[] | null {
  const lacksMajority = (set: readonly string[]): boolean =>
    set.length > 0 && set.filter(isPresent).length < majority(set.length);
  return [voters, incoming].find(lacksMajority) ?? null;
}

/** Returns whether a fault cuts the link between a leader and a node in either direction. */
export function isLinkCut(
  faults: readonly Pick<FaultWithId, 'fault'>[],
  leader: string | null,
  node: string,
): boolean {
  return faults.some(
    ({ fault }) =>
      leader !== null &&
      fault.kind === 'cut' &&
      (affectsLink(fault, leader, node) || affectsLink(fault, node, leader)),
  );
}

/** Returns whether a new Raft run of these people would have a quorum. Fewer than three get enough spare nodes. */
export function canFormQuorum(people: readonly string[], isPresent: (node: string) => boolean): boolean {
  return people.length < 3 || 2 * people.filter(isPresent).length > people.length;
}
