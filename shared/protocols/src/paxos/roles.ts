import { majority, type NodeId } from '../core/index.js';
import type { PaxosOptions } from './options.js';

/** The nodes that act as proposers and as acceptors. Every node is a learner. */
export type PaxosRoles = { readonly proposers: readonly NodeId[]; readonly acceptors: readonly NodeId[] };

/**
 * Splits the voting nodes into proposers and acceptors. By default, every node has both roles. If the
 * `proposers` option is set, that many nodes propose and the rest (at least one) accept.
 */
export function assignRoles(voters: readonly NodeId[], options: Pick<PaxosOptions, 'proposers'>): PaxosRoles {
  const dedicatedProposers = voters.length - countAcceptors(voters.length, options);
  if (dedicatedProposers <= 0) return { proposers: voters, acceptors: voters };
  return { proposers: voters.slice(0, dedicatedProposers), acceptors: voters.slice(dedicatedProposers) };
}

export function countAcceptors(voters: number, { proposers }: Pick<PaxosOptions, 'proposers'>): number {
  return Math.max(1, voters - proposers);
}

/** Returns the number of promises (phase 1) or acceptances (phase 2) that form a quorum of this many acceptors. */
export function getPhaseQuorumSize(
  phase: 1 | 2,
  acceptors: number,
  options: Pick<PaxosOptions, 'phase1QuorumSize' | 'phase2QuorumSize'>,
): number {
  return options[`phase${phase}QuorumSize`] || majority(acceptors);
}
