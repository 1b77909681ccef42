import { isWorkingLinkState } from './availability.js';
import type { LinkPath, NodeInfo, RoomInfo } from './types.js';

/**
 * Returns true if messages from this tab can reach the given tab, either over a link or through other tabs.
 */
export function isTabReachable({ link }: NodeInfo): boolean {
  return link === 'self' || link === 'indirect' || isWorkingLinkState(link);
}

/** Returns the path (direct, TURN or relayed) between two linked tabs, as reported by either of them. */
export function getLinkPathBetween(a: NodeInfo | undefined, b: NodeInfo | undefined): LinkPath {
  const route =
    a?.indirectLinks?.find(({ to }) => to === b?.id) ?? b?.indirectLinks?.find(({ to }) => to === a?.id);
  // A tab that has gone cannot update its record, so ignore the paths that it last reported.
  return a?.presence === 'here' && b?.presence === 'here' ? (route?.by ?? 'direct') : 'direct';
}

/** Returns true if any two of these tabs are linked through the signaling server's relay. */
export function usesRelay(tabs: readonly NodeInfo[]): boolean {
  return tabs.some(
    ({ presence, indirectLinks }) => presence === 'here' && indirectLinks?.some(({ by }) => by === 'relayed'),
  );
}

/** Returns true if the signaling server is unreachable and this tab has no working link to any other tab. */
export function isTabIsolated(room: Pick<RoomInfo, 'server' | 'signalingEnabled' | 'tabs'> | null): boolean {
  if (room === null || room.server === 'online' || !room.signalingEnabled) return false;
  return room.tabs.length > 1 && !room.tabs.some(({ link }) => isWorkingLinkState(link));
}
