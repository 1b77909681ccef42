import { isCandidateBlockedByLease, noLeaseGrant } from '../../common/log/index.js';
import type { NodeId } from '../../core/index.js';
import type { MultiPaxosStepContext } from '../state.js';

/**
 * Returns whether this server must reject `candidate` because another leader is active. This stops a
 * rejoining server from disrupting the cluster.
 */
export function mustRejectCandidate({ state, now }: MultiPaxosStepContext, candidate: NodeId): boolean {
  const { grant, self, role } = state;
  return role.name === 'leading' ? candidate !== self : isCandidateBlockedByLease(candidate, grant, now);
}

/**
 * Forgets the leader when the link to it goes down. If lease reads are on, this server still honours the
 * leader's lease, because the leader may still be serving reads.
 */
export function onLeaderLinkDown({ state }: MultiPaxosStepContext, peer: NodeId): void {
  if (state.leader === peer) state.leader = null;
  if (!state.options.leaseReads && state.grant.holder === peer) state.grant = noLeaseGrant;
}
