import { mountEditor } from '../features/editor/mount.js';

const root = document.getElementById('app');
if (root === null) throw new Error('the page has no #app element');
void mountEditor(root);
