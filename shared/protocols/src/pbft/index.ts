export { nullRequestDigest } from './digests.js';
export { pbftManifest } from './manifest.js';
export { pbft } from './protocol.js';
