export { gossipServer } from './gossip.js';
export { manifest as gossipFacts } from './manifest.js';
export type { GossipMessage, GossipPush } from './messages.js';
export { parseOptions as parseGossipOptions } from './options.js';
export { gossip } from './protocol.js';
export { hasReceived } from './receipt/streams.js';
export { parseMessage as parseGossipMessage } from './schemas.js';
