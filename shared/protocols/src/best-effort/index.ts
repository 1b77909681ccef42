export { bestEffortManifest } from './manifest.js';
export { bestEffortProtocol } from './protocol.js';
