import { getProtocolStrings } from '../parts/protocol-terms.js';
import { getQuorumConfig } from '../quorum.js';
import type { Screen } from '../screen.js';

/**
 * Explains what a commit guarantees. `holders` is the number of voters known to have the entry. For a
 * Byzantine-tolerant protocol the text gives the quorum size instead, because replicas can hold different
 * commands at one index.
 */
export function explainCommit(screen: Screen, holders: number): string {
  const text = getProtocolStrings(screen.profile).narration;
  const { voters, needed } = getQuorumConfig(screen);
  if (!screen.toleratesByzantine) return text.committedWhy(holders, voters.length);
  return text.committedByQuorum(needed, voters.length, Math.floor((voters.length - 1) / 3));
}
