import { getLinkPathBetween, isTabResponding } from '../../../api/availability.js';
import type { LinkPath, NodeInfo } from '../../../api/types.js';

/** Returns the state of the real connection between two tabs. It counts only once both of them report it. */
export function getLinkState(a: NodeInfo | undefined, b: NodeInfo | undefined): LinkPath | 'silent' | 'none' {
  if (a?.presence !== 'here' || b?.presence !== 'here') return 'none';
  if (!isTabResponding(a) || !isTabResponding(b)) return 'silent';
  return a.links?.includes(b.id) && b.links?.includes(a.id) ? getLinkPathBetween(a, b) : 'none';
}
