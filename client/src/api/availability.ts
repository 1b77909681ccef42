import type { NodeAvailability } from './groups.js';
import type { LinkPath, NodeInfo } from './types.js';

/** The reason with which a node stops when its user presses Leave. */
export const leftRoomCrashReason = 'left the room';

type Observed = Pick<NodeInfo, 'presence' | 'link' | 'nodeState'>;

/**
 * Returns whether presence shows a node as up and, if not, why. It is up if the node's tab is open,
 * the tab responds, and the node has not crashed. A sleeping phone's tab is open but `silent`. So is that of
 * a phone that has lost its network, until it responds again or counts as closed.
 */
export function getAvailability({ presence, link, nodeState }: Observed): NodeAvailability {
  if (presence !== 'here') return 'closed';
  if (link === 'silent') return 'silent';
  return nodeState === 'crashed' ? 'crashed' : 'up';
}

export function isNodeUp(tab: Observed): boolean {
  return getAvailability(tab) === 'up';
}

/** Returns whether the tab is open and responds, even if its node has crashed. */
export function isTabResponding(tab: Observed): boolean {
  return isNodeUp({ ...tab, nodeState: 'idle' });
}

/** Returns whether there is proof that a node is down: the Crash button, or a tab that was seen to close. */
export function isKnownToBeDown({ presence, vanished, nodeState }: NodeInfo): boolean {
  return presence === 'here' ? nodeState === 'crashed' : vanished !== true;
}

/** Returns true if the link state means that the link is up and the peer is responding. */
export function isWorkingLinkState(link: NodeInfo['link'] | undefined): link is LinkPath {
  return link === 'direct' || link === 'turn' || link === 'relayed';
}
