import type { LinkPath, RoomInfo, TabInfo } from './types.js';

/** Returns true if the link state means that the link is up and the peer is responding. */
export function isLinkPath(link: TabInfo['link'] | undefined): link is LinkPath {
  return link === 'direct' || link === 'turn' || link === 'relayed';
}

/**
 * Returns true if messages from this tab can reach the given tab, either over a link or through other tabs.
 */
export function isReached({ link }: TabInfo): boolean {
  return link === 'self' || link === 'indirect' || isLinkPath(link);
}

/** Returns the path (direct, TURN or relayed) between two linked tabs, as reported by either of them. */
export function pathBetween(a: TabInfo | undefined, b: TabInfo | undefined): LinkPath {
  const detour = a?.detours?.find(({ to }) => to === b?.id) ?? b?.detours?.find(({ to }) => to === a?.id);
  // A tab that has gone cannot update its record, so ignore the paths that it last reported.
  return a?.presence === 'here' && b?.presence === 'here' ? (detour?.by ?? 'direct') : 'direct';
}

/** Returns true if any two of these tabs are linked through the signaling server's relay. */
export function needsServer(tabs: readonly TabInfo[]): boolean {
  return tabs.some(
    ({ presence, detours }) => presence === 'here' && detours?.some(({ by }) => by === 'relayed'),
  );
}

/** Returns true if the signaling server is unreachable and this tab has no working link to any other tab. */
export function isCutOff(room: Pick<RoomInfo, 'server' | 'introductions' | 'tabs'> | null): boolean {
  if (room === null || room.server === 'online' || !room.introductions) return false;
  return room.tabs.length > 1 && !room.tabs.some(({ link }) => isLinkPath(link));
}
