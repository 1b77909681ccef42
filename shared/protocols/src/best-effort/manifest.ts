import { freeClusterStaggerMs } from '../common/broadcast/free-cluster.js';
import type { ProtocolManifest } from '../core/index.js';
import { extractEquivocationClaims } from './claims.js';
import type { BestEffortMessage } from './messages.js';
import { type BestEffortOptions, limits, parseOptions } from './options.js';

/**
 * The manifest of best-effort broadcast: the metadata that the UI needs without loading the implementation.
 */
export const bestEffortManifest = {
  name: 'best-effort',
  kind: 'broadcast',
  instances: { server: { runsAt: 'all' } },
  voters: {
    min: 2,
    // The room document lists at most nine voters. All other tabs take part as non-voters.
    max: 9,
    canChange: false,
  },
  limits,
  parseOptions,
  freeClusterOptions: () => ({ staggerMs: freeClusterStaggerMs }),
  byzantineStrategies: ['equivocating'],
  // Any number of remaining nodes can continue.
  faultModel: { maxCrashes: (voters) => voters - 1 },
  invariants: { claims: extractEquivocationClaims },
} satisfies ProtocolManifest<BestEffortMessage, BestEffortOptions>;
