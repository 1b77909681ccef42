import type { NodeId } from '../../core/index.js';
import { isGuardedFrom, noGuard } from '../log/index.js';
import type { Step } from './state.js';

/**
 * Returns whether this server must reject `candidate` because another leader is active. This stops a
 * rejoining server from disrupting the cluster.
 */
export function isBound({ state, now }: Step, candidate: NodeId): boolean {
  const { guard, self, role } = state;
  return role.name === 'leading' ? candidate !== self : isGuardedFrom(candidate, guard, now);
}

/**
 * Forgets the leader when its link goes down. The lease grant stays in force if lease reads are on, because
 * the leader may still be serving reads.
 */
export function forgetHolder({ state }: Step, peer: NodeId): void {
  if (state.leader === peer) state.leader = null;
  if (!state.options.leaseReads && state.guard.holder === peer) state.guard = noGuard;
}
