import type { NodeInfo } from './cluster.js';
import type { NodeAvailability } from './groups.js';

type Observed = Pick<NodeInfo, 'presence' | 'link' | 'nodeState'>;

/**
 * Returns whether a node is up and, if not, why. This is the only definition of "up": the node's tab is open,
 * the tab responds, and the node has not crashed. A sleeping phone's tab is open but `silent`.
 */
export function getAvailability({ presence, link, nodeState }: Observed): NodeAvailability {
  if (presence !== 'here') return 'closed';
  if (link === 'silent') return 'silent';
  return nodeState === 'crashed' ? 'crashed' : 'up';
}

export function isNodeUp(tab: Observed): boolean {
  return getAvailability(tab) === 'up';
}
