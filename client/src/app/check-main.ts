import { mountNetworkCheck } from '../features/network-check/views/mount.js';
import { openNetworkCheck } from './open-network-check.js';

const place = document.getElementById('app');
if (place === null) throw new Error('the page has no #app element');
mountNetworkCheck(await openNetworkCheck(window.location.search), place);
