import type { NodeId } from '../../core/index.js';
import { isBlockedByGrant, noGrant } from '../log/index.js';
import type { Step } from './state.js';

/**
 * Returns whether this server must reject `candidate` because another leader is active. This stops a
 * rejoining server from disrupting the cluster.
 */
export function mustRejectCandidate({ state, now }: Step, candidate: NodeId): boolean {
  const { grant, self, role } = state;
  return role.name === 'leading' ? candidate !== self : isBlockedByGrant(candidate, grant, now);
}

/**
 * Forgets the leader when its link goes down. The lease grant stays in force if lease reads are on, because
 * the leader may still be serving reads.
 */
export function onLeaderLinkDown({ state }: Step, peer: NodeId): void {
  if (state.leader === peer) state.leader = null;
  if (!state.options.leaseReads && state.grant.holder === peer) state.grant = noGrant;
}
