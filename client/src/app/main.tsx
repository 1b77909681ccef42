import { mountApp } from './index.js';
import { parseRoute } from './live/address.js';
import { reloadOnHistoryNavigation } from './live/follow-address.js';
import { LiveApp } from './live/live-app.js';

const app = new LiveApp();
Object.assign(window, { quorate: app.quorate });
const place = document.getElementById('app');
if (place === null) throw new Error('the page has no #app element');
mountApp(app, place);
reloadOnHistoryNavigation(app);

/** Enters the room that the URL requests. The app itself displays any error. */
async function enter(): Promise<void> {
  const address = parseRoute(window.location.search);
  if (address.page === 'host') await app.host(address.name);
  else if (address.page === 'join') await app.join(address.room, address.name, address.key);
  else if (address.page === 'watch') await app.watch(address.room, address.key);
}

enter().catch((error: unknown) => console.warn(error));
