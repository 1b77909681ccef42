import type { App } from '../index.js';
import { parseRoute } from './address.js';

/**
 * Reloads the page when the Back or Forward button moves between the home page and a room, or between two
 * rooms.
 */
export function reloadOnHistoryNavigation(app: App): void {
  addEventListener('popstate', () => {
    if (isDifferentPage(app)) window.location.reload();
  });
}

/**
 * Whether the URL refers to a different page or room than the app shows. The fragment is ignored, because it
 * only selects a screen.
 */
function isDifferentPage(app: App): boolean {
  const address = parseRoute(window.location.search);
  const isAtFront = app.page.peek() === 'home';
  if (isAtFront !== (address.page === 'home')) return true;
  const room = app.room.peek();
  return room !== null && address.page !== 'home' && address.page !== 'host' && address.room !== room.code;
}
