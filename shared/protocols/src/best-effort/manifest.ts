import { createBroadcastClaim, freeClusterStaggerMs } from '../common/broadcast/manifest-parts.js';
import { type LazyClaim, maxVoters, type ProtocolManifest } from '../core/index.js';
import type { BestEffortMessage } from './messages.js';
import { type BestEffortOptions, limits, parseOptions } from './options.js';

/**
 * The manifest of best-effort broadcast: the metadata that the UI needs without loading the implementation.
 */
export const bestEffortManifest = {
  name: 'best-effort',
  kind: 'broadcast',
  instances: { server: { runsAt: 'all' } },
  voters: { min: 2, max: maxVoters, canChange: false },
  limits,
  parseOptions,
  freeClusterOptions: () => ({ staggerMs: freeClusterStaggerMs }),
  byzantineStrategies: ['equivocating'],
  // Any number of remaining nodes can continue.
  faultModel: { maxCrashes: (voters) => voters - 1 },
  invariants: { claims: extractEquivocationClaims },
} satisfies ProtocolManifest<BestEffortMessage, BestEffortOptions>;

/**
 * Returns what a message asserts, namely that a broadcast id has a certain payload. Receivers compare these
 * claims to detect a sender that equivocates.
 */
function extractEquivocationClaims(message: BestEffortMessage): readonly LazyClaim[] {
  return message.type === 'broadcast' ? [createBroadcastClaim(message)] : [];
}
