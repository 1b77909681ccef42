export { pbftManifest } from './manifest.js';
export { pbft } from './protocol.js';
