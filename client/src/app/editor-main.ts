import { mountEditor } from '../editor/mount.js';
import { parseRoute, setCurrentFolder } from '../ui/platform/routes.js';

const root = document.getElementById('app');
if (root === null) throw new Error('the page has no #app element');
setCurrentFolder('editor/');
const route = parseRoute();
if (route.page === 'editor') void mountEditor(route, root);
