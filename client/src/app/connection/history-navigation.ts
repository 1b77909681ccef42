import type { RoomSignals } from '../../room/index.js';
import { parseRoute } from '../../ui/platform/routes.js';
import type { RoomConnection } from '../../workbench/stores/connection.js';

/**
 * Reloads the page when the Back or Forward button moves between the home page and a room, or between two
 * rooms.
 */
export function reloadOnHistoryNavigation(connection: RoomConnection, room: RoomSignals): void {
  addEventListener('popstate', () => {
    if (isDifferentPage(connection, room)) window.location.reload();
  });
}

/**
 * Whether the URL refers to a different page or room than this tab shows. The fragment is ignored, because it
 * only selects a screen.
 */
function isDifferentPage(connection: RoomConnection, { info }: RoomSignals): boolean {
  const route = parseRoute();
  const isAtHome = connection.page.peek() === 'home';
  if (isAtHome !== (route.page === 'home')) return true;
  const room = info.peek();
  return room !== null && (route.page === 'join' || route.page === 'watch') && route.room !== room.code;
}
