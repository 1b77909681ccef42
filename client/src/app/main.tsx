import { LiveCluster } from '../cluster/live-cluster.js';
import { createConsoleApi } from '../room/index.js';
import { BrowserConnection } from './connection/browser-connection.js';
import { reloadOnHistoryNavigation } from './connection/history-navigation.js';
import { parseRoute } from './connection/page-route.js';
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
  const address = parseRoute(window.location.search);
  if (address.page === 'host') await connection.host(address.name);
  else if (address.page === 'join') await connection.join(address.room, address.name, address.key);
  else if (address.page === 'watch') await connection.watch(address.room, address.key);
}

enter().catch((error: unknown) => console.warn(error));
