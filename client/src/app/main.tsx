import { LiveCluster } from '../cluster/live-cluster.js';
import { createConsoleApi } from '../room/index.js';
import { parseRoute } from '../ui/platform/routes.js';
import { BrowserConnection } from './connection/browser-connection.js';
import { reloadOnHistoryNavigation } from './connection/history-navigation.js';
import { mountRoomPage } from './mount-room.js';

const connection = new BrowserConnection();
const { room } = connection;
Object.assign(window, { quorate: createConsoleApi(room.api) });
const place = document.getElementById('app');
if (place === null) throw new Error('the page has no #app element');
mountRoomPage({ cluster: new LiveCluster(room), room, connection }, place);
reloadOnHistoryNavigation(connection, room);

/** Enters the room that the URL requests. The page itself displays any error. */
async function enter(): Promise<void> {
  const route = parseRoute();
  if (route.page === 'host') await connection.host(route.name, route.start === 'cluster');
  else if (route.page === 'join') await connection.join(route.room, route.name, route.key, route.holder);
  else if (route.page === 'watch') await connection.watch(route.room, route.key);
}

enter().catch((error: unknown) => console.warn(error));
