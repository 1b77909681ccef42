import { openCheck } from './live/check-app.js';
import { mountCheck } from './views/index.js';

const place = document.getElementById('app');
if (place === null) throw new Error('the page has no #app element');
mountCheck(await openCheck(window.location.search), place);
