import type { Epoch, Index } from '../../core/index.js';

/**
 * Identifies a configuration by the term and index of its log entry. The initial configuration has term 0 and
 * index 0.
 */
export type ClusterConfigurationId = { readonly term: Epoch; readonly index: Index };

export const initialClusterConfigurationId: ClusterConfigurationId = { term: 0, index: 0 };

/**
 * Returns whether configuration `a` is newer than `b`. As for logs (Raft, section 5.4.1), the term is
 * compared before the index.
 */
export function isNewerConfiguration(a: ClusterConfigurationId, b: ClusterConfigurationId): boolean {
  return a.term > b.term || (a.term === b.term && a.index > b.index);
}

/**
 * Maximum number of voting servers in a cluster configuration. The same limit applies separately to
 * non-voting learners.
 */
export const maxVoters = 9;
