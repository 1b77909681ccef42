export { reliableBroadcastManifest as reliableManifest } from './manifest.js';
export type { ReliableMessage } from './messages.js';
export type { ReliableBroadcastOptions } from './options.js';
export { reliableBroadcastProtocol } from './protocol.js';
export type { ReliableBroadcastState } from './state.js';
