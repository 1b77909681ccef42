import { crashesTolerated, type ProtocolFacts } from '../../core/index.js';
import { type DetectorMessage, detectorName } from '../../detector/index.js';
import { deliveryRules } from '../common/report-rules.js';
import type { ReliableMessage } from './messages.js';
import { parseOptions, type ReliableOptions } from './options.js';
import { sayings } from './sayings.js';

/** The manifest of reliable broadcast: the metadata that the UI needs without loading the implementation. */
export const facts = {
  name: 'reliable',
  kind: 'broadcast',
  instances: { server: { runsAt: 'all' }, [detectorName]: { runsAt: 'all' } },
  voters: {
    min: 2,
    // The room document lists at most nine voters. All other tabs take part as non-voters.
    max: 9,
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
  bears: {
    // Uniform delivery needs a majority. Otherwise any number of remaining nodes can continue.
    crashes: (voters, { uniform }) => (uniform ? crashesTolerated(voters) : voters - 1),
  },
  rules: { ofReports: ({ fifo }) => deliveryRules(fifo ? 'fifo-order' : null), sayings },
} satisfies ProtocolFacts<ReliableMessage | DetectorMessage, ReliableOptions>;
