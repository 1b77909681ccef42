export { manifest as gossipFacts } from './facts.js';
export { gossipServer } from './gossip.js';
export type { GossipPush, GossipMessage } from './messages.js';
export { parseOptions as parseGossipOptions } from './options.js';
export { gossip } from './protocol.js';
export { hasReceived } from './receipt/streams.js';
export { parseMessage as parseGossipMessage } from './schemas.js';
