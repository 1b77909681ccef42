import type { Protocol } from '../../core/index.js';
import { gossipServer } from './gossip.js';
import { GossipChecker } from './invariants.js';
import { manifest } from './manifest.js';
import type { GossipMessage } from './messages.js';
import { gossipMutator } from './mutator.js';
import type { GossipOptions } from './options.js';
import { sampleOptions } from './sample-options.js';
import { describe, parseMessage } from './schemas.js';
import type { GossipState } from './state.js';

/** The protocol definition of gossip broadcast that the runtime and the simulator use. */
export const gossip: Protocol<GossipState, never, GossipMessage, GossipOptions> = {
  ...manifest,
  instances: { server: { ...manifest.instances.server, process: gossipServer } },
  parseMessage,
  // Every participant delivers and relays broadcasts, whether or not it is a voter.
  senderOf: () => 'participant',
  mutator: { ...manifest.mutator, ...gossipMutator },
  describe,
  faultModel: {
    ...manifest.faultModel,
    sampleOptions,
  },
  invariants: {
    ...manifest.invariants,
    createChecker: (nodes, options) => new GossipChecker(nodes, options),
  },
};
