export { gossipServer } from './gossip.js';
export { gossipManifest } from './manifest.js';
export type { GossipMessage, PlumtreeGossipMessage } from './messages.js';
export { parseOptions as parseGossipOptions } from './options.js';
export { gossipProtocol } from './protocol.js';
export { hasReceived } from './receipt/streams.js';
export { parseMessage as parseGossipMessage } from './schemas.js';
