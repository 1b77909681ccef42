export { reliableBroadcastManifest as reliableManifest } from './manifest.js';
export { reliableBroadcastProtocol } from './protocol.js';
