import type { NodeId } from '../core/index.js';
import type { PaxosOptions } from './options.js';

/** The nodes that act as proposers and as acceptors. Every node is a learner. */
export type PaxosRoles = { readonly proposers: readonly NodeId[]; readonly acceptors: readonly NodeId[] };

/**
 * Splits the voting nodes into proposers and acceptors. By default, every node has both roles. If the
 * `proposers` option is set, that many nodes propose and the rest (at least one) accept.
 */
export function assignRoles(
  voters: readonly NodeId[],
  { proposers }: Pick<PaxosOptions, 'proposers'>,
): PaxosRoles {
  const dedicatedProposers = Math.min(proposers, voters.length - 1);
  if (dedicatedProposers <= 0) return { proposers: voters, acceptors: voters };
  return { proposers: voters.slice(0, dedicatedProposers), acceptors: voters.slice(dedicatedProposers) };
}
