import { isWorkingLinkState } from '../../../api/availability.js';
import type { RoomInfo } from '../../../api/types.js';
import { lobbyText } from '../text.js';

/**
 * Returns the advice about members to which no link could be made. Any member can make its own links fail, so the
 * network is suspected only if no other device is linked. Extra tabs and projector pages may be on this device.
 */
export function describeUnreachable({ unreachable, tabs }: RoomInfo): string {
  const reachesOthers = tabs.some(
    ({ link, holder, watching }) => isWorkingLinkState(link) && !holder && !watching,
  );
  return lobbyText.value[reachesOthers ? 'someUnreached' : 'unreached'](unreachable);
}
