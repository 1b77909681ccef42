import type { ProtocolFacts } from '../../core/index.js';
import { deliveryRules } from '../common/report-rules.js';
import type { GossipMessage } from './messages.js';
import { type GossipOptions, parseOptions } from './options.js';
import { sayings } from './sayings.js';

/** The manifest of gossip broadcast: the metadata that the UI needs without loading the implementation. */
export const facts = {
  name: 'gossip',
  kind: 'broadcast',
  instances: { server: { runsAt: 'all' } },
  voters: {
    min: 2,
    max: 256,
    canChange: false,
  },
  parseOptions,
  forgery: {
    strategies: [
      'equivocating',
      'corrupt-digest',
      'vote-for-all',
      'forge-votes',
      'lie-in-checkpoint',
      'colluding',
    ],
  },
  // Any number of remaining nodes can continue.
  bears: { crashes: (voters) => voters - 1 },
  rules: { ofReports: ({ fifo }) => deliveryRules(fifo ? 'fifo' : null), sayings },
} satisfies ProtocolFacts<GossipMessage, GossipOptions>;
