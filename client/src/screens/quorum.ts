import { byzantineQuorumSize, majority } from '@quorate/shared/core';
import { findVoterSetWithoutMajority } from '../api/majorities.js';
import { toleratesByzantine } from '../cluster/cluster.js';
import type { QuorumConfig } from '../model/membership/voters.js';
import type { Stores } from '../stores/index.js';

/**
 * Returns the voters and the quorum size of the displayed cluster.
 * During a membership change, both the old and the new voters need a majority. If one of these sets lacks it,
 * that set is returned.
 */
export function getQuorumConfig({ cluster, roster }: Stores<'cluster' | 'roster'>): QuorumConfig {
  const status = cluster.status.value;
  const voters = findVoterSetWithoutMajority(status, (id) => roster.isRunning(id)) ?? status.voters;
  return { voters, needed: (toleratesByzantine(cluster) ? byzantineQuorumSize : majority)(voters.length) };
}
