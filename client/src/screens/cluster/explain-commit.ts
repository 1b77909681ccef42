import { toleratesByzantine } from '../../cluster/cluster.js';
import type { Stores } from '../../stores/index.js';
import { getProtocolStrings } from '../parts/protocol-terms.js';
import { getRunProfile } from '../protocol-profiles.js';
import { getQuorumConfig } from '../quorum.js';

/**
 * Returns a sentence that explains why a committed entry is safe. It cites `holders`, the number of voters
 * known to store the entry, or the quorum size if the protocol tolerates Byzantine nodes.
 */
export function explainCommit(stores: Stores<'cluster' | 'roster'>, holders: number): string {
  const { cluster } = stores;
  const text = getProtocolStrings(getRunProfile(cluster)).narration;
  const { voters, needed } = getQuorumConfig(stores);
  if (!toleratesByzantine(cluster)) return text.committedWhy(holders, voters.length);
  return text.committedByQuorum(needed, voters.length, Math.floor((voters.length - 1) / 3));
}
