import { mountNetworkCheck } from '../classroom/network-check/views/mount.js';
import { parseRoute, setCurrentFolder } from '../ui/platform/routes.js';
import { openNetworkCheck } from './open-network-check.js';

setCurrentFolder('check/');
const place = document.getElementById('app');
if (place === null) throw new Error('the page has no #app element');
mountNetworkCheck(await openNetworkCheck(parseRoute()), place);
