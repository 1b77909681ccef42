import { protocolStringsOf } from '../parts/protocol-terms.js';
import { quorumOf } from '../quorum.js';
import type { Screen } from '../screen.js';

/**
 * Explains what a commit guarantees. `holders` is the number of voters known to have the entry. It is not quoted under a Byzantine fault
 * model, where replicas can hold different commands at one index.
 */
export function explainCommit(screen: Screen, holders: number): string {
  const text = protocolStringsOf(screen.profile).narration;
  const { voters, needed } = quorumOf(screen);
  if (!screen.toleratesByzantine) return text.committedWhy(holders, voters.length);
  return text.committedByQuorum(needed, voters.length, Math.floor((voters.length - 1) / 3));
}
