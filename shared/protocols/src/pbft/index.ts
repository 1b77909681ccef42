export { manifest as pbftManifest } from './manifest.js';
export { pbft } from './protocol.js';
