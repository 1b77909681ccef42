import type { Protocol } from '../../core/index.js';
import { drawOptions } from './draw-options.js';
import { facts } from './facts.js';
import { forgery } from './forge.js';
import { gossipServer } from './gossip.js';
import { GossipChecker } from './invariants.js';
import type { GossipMessage } from './messages.js';
import type { GossipOptions } from './options.js';
import { describe, parseMessage } from './schemas.js';
import type { GossipState } from './state.js';

/** The protocol definition of gossip broadcast that the runtime and the simulator use. */
export const gossip: Protocol<GossipState, never, GossipMessage, GossipOptions> = {
  ...facts,
  instances: { server: { ...facts.instances.server, process: gossipServer } },
  parseMessage,
  // Every participant delivers and relays broadcasts, whether or not it is a voter.
  senderOf: () => 'participant',
  forgery: { ...facts.forgery, ...forgery },
  describe,
  bears: {
    ...facts.bears,
    drawOptions,
  },
  rules: {
    ...facts.rules,
    createChecker: (nodes, options) => new GossipChecker(nodes, options),
  },
};
