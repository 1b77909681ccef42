import { openNetworkCheck } from './live/check-app.js';
import { mountNetworkCheck } from './views/index.js';

const place = document.getElementById('app');
if (place === null) throw new Error('the page has no #app element');
mountNetworkCheck(await openNetworkCheck(window.location.search), place);
