import type { NodeId } from '../../../core/index.js';
import type { FollowerProgress, LeadingRole, ZabState } from '../state.js';

/**
 * Maximum number of observers (non-voting replicas) that a leader keeps up to date. Further non-voting nodes
 * send their reads to other servers.
 */
export const maxObservers = 64;

/**
 * Returns whether the leader lets `node` replicate from it. Voters always may. A non-voter may only if the
 * `localReads` option is on, the leader has finished synchronization, and there is room for another observer.
 */
export function isAllowedToFollow({ voters, role, options }: ZabState, node: NodeId): boolean {
  if (voters.includes(node)) return true;
  if (!options.localReads || role.name !== 'leading' || role.phase !== 'broadcast') return false;
  return node in role.observers || Object.keys(role.observers).length < maxObservers;
}

/** Returns the table in which the leader tracks `node`: `followers` for a voter, otherwise `observers`. */
export function getFollowerOrObserverTable(
  { voters }: ZabState,
  role: LeadingRole,
  node: NodeId,
): { [node: NodeId]: FollowerProgress } {
  return voters.includes(node) ? role.followers : role.observers;
}

/** Returns all followers and observers, which both receive proposals and commits. */
export function getFollowersAndObservers({
  followers,
  observers,
}: LeadingRole): readonly (readonly [NodeId, FollowerProgress])[] {
  return [...Object.entries(followers), ...Object.entries(observers)];
}

/** Removes observers that have been silent for longer than `limitMs`, to free their slots. */
export function dropSilentObservers({ observers }: LeadingRole, now: number, limitMs: number): void {
  for (const [node, { lastMessageAt }] of Object.entries(observers))
    if (now - lastMessageAt > limitMs) delete observers[node];
}
