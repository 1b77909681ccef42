export { zabManifest } from './manifest.js';
export { zab } from './protocol.js';
export { formatZxid } from './zxid.js';
