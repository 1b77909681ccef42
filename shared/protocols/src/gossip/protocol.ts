import type { Protocol } from '../core/index.js';
import { gossipServer } from './gossip.js';
import { gossipManifest } from './manifest.js';
import type { GossipMessage } from './messages.js';
import type { GossipOptions } from './options.js';
import { describeMessage, parseMessage } from './schemas.js';
import type { GossipState } from './state.js';

/** The protocol definition of gossip broadcast that the runtime and the simulator use. */
export const gossipProtocol: Protocol<GossipState, never, GossipMessage, GossipOptions> = {
  ...gossipManifest,
  instances: { server: { ...gossipManifest.instances.server, process: gossipServer } },
  parseMessage,
  // Every participant delivers and relays broadcasts, whether or not it is a voter.
  senderOf: () => 'participant',
  describe: describeMessage,
  valueIn: (message) => {
    if (message.type === 'repair') return message.messages.at(-1)?.message.payload;
    return message.type === 'gossip' ? message.message.payload : undefined;
  },
  criticalTimeoutMs: ({ ihaveTimeoutMs }) => ihaveTimeoutMs,
  broadcastsIn: (message) => {
    if (message.type === 'repair') return message.messages.map((each) => each.message);
    return message.type === 'gossip' ? [message.message] : [];
  },
  staggerMs: ({ staggerMs }) => staggerMs,
};
