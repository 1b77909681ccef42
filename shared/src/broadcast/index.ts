export { bestEffortManifest, bestEffortProtocol } from './best-effort/index.js';
export { decodeBroadcastReply } from './common/accepted.js';
export { gossipManifest, gossipProtocol } from './gossip/index.js';
export { reliableBroadcastProtocol, reliableManifest } from './reliable/index.js';
