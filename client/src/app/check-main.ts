import { mountNetworkCheck } from './index.js';
import { openNetworkCheck } from './live/check-app.js';

const place = document.getElementById('app');
if (place === null) throw new Error('the page has no #app element');
mountNetworkCheck(await openNetworkCheck(window.location.search), place);
