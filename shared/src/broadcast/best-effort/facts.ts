import type { ProtocolFacts } from '../../core/index.js';
import { deliveryRules } from '../common/report-rules.js';
import type { BestEffortMessage } from './messages.js';
import { type BestEffortOptions, parseOptions } from './options.js';
import { sayings } from './sayings.js';

/**
 * The manifest of best-effort broadcast: the metadata that the UI needs without loading the implementation.
 */
export const facts = {
  name: 'best-effort',
  kind: 'broadcast',
  instances: { server: { runsAt: 'all' } },
  voters: {
    min: 2,
    // The room document lists at most nine voters. All other tabs take part as non-voters.
    max: 9,
    canChange: false,
  },
  parseOptions,
  forgery: { strategies: ['equivocating', 'corrupt-digest', 'colluding'] },
  // Any number of remaining nodes can continue.
  bears: { crashes: (voters) => voters - 1 },
  rules: { ofReports: () => deliveryRules(null), sayings },
} satisfies ProtocolFacts<BestEffortMessage, BestEffortOptions>;
