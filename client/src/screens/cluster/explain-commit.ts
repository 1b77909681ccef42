import { getProtocolStrings } from '../parts/protocol-terms.js';
import { getQuorumConfig } from '../quorum.js';
import type { Screen } from '../screen.js';

/**
 * Returns a sentence that explains why a committed entry is safe. It cites `holders`, the number of voters
 * known to store the entry, or the quorum size if the protocol tolerates Byzantine nodes.
 */
export function explainCommit(screen: Screen, holders: number): string {
  const text = getProtocolStrings(screen.profile).narration;
  const { voters, needed } = getQuorumConfig(screen);
  if (!screen.toleratesByzantine) return text.committedWhy(holders, voters.length);
  return text.committedByQuorum(needed, voters.length, Math.floor((voters.length - 1) / 3));
}
