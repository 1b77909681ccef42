import type { NodeId } from '../../core/index.js';

/**
 * The gap between two followers' timeouts. A message takes 25 ms in slow motion, so the first candidate's request
 * arrives before the next follower times out.
 */
const staggerMs = 40;

type Server = { readonly self: NodeId; readonly leader: NodeId | null };

/**
 * Returns the election timeout for slow motion, as a field of a `setTimer` effect. The first voter of a new cluster
 * times out at once. A leader's followers time out in turn, the first after `shortestMs`. In any other state the field
 * is omitted, and the random timeout applies.
 */
export function getStaggeredTimeout(
  { self, leader }: Server,
  voters: readonly NodeId[],
  isFirstStart: boolean,
  shortestMs: number,
): { readonly slowMotionMs?: number } {
  if (isFirstStart && self === voters[0]) return { slowMotionMs: 0 };
  if (leader === null || !voters.includes(self)) return {};
  const turn = (voters.indexOf(self) - voters.indexOf(leader) - 1 + voters.length) % voters.length;
  return { slowMotionMs: shortestMs + turn * staggerMs };
}
