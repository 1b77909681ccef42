import { isWorkingLinkState } from '../../api/availability.js';
import type { RoomInfo } from '../../api/types.js';
import { useRoom } from '../../workbench/stores/index.js';
import { getRoomInfo } from '../../workbench/stores/room.js';
import { JoiningPage } from '../home/JoiningPage.js';
import { lobbyText } from './text.js';

/** Continues the joining page in a tab that has been admitted and waits for other tabs. It reports failed links. */
export function LinkingPage() {
  const info = getRoomInfo(useRoom());
  return <JoiningPage problem={info?.unreachable.length ? describeUnreachable(info) : null} />;
}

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
