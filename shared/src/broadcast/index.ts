export { bestEffort, bestEffortFacts } from './best-effort/index.js';
export { decodeBroadcastReply } from './common/accepted.js';
export { gossip, gossipFacts } from './gossip/index.js';
export { reliable, reliableFacts } from './reliable/index.js';
