import { crashesTolerated, type ProtocolManifest } from '../../core/index.js';
import { type DetectorMessage, detectorName } from '../../detector/index.js';
import { deliveryInvariants } from '../common/trace-invariants.js';
import { claimsOf } from './claims.js';
import type { ReliableMessage } from './messages.js';
import { parseOptions, type ReliableOptions } from './options.js';

/** The manifest of reliable broadcast: the metadata that the UI needs without loading the implementation. */
export const manifest = {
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
  mutator: {
    strategies: [
      'equivocating',
      'corrupt-digest',
      'vote-for-all',
      'forge-votes',
      'corrupt-checkpoint',
      'colluding',
    ],
  },
  faultModel: {
    // Uniform delivery needs a majority. Otherwise any number of remaining nodes can continue.
    maxCrashes: (voters, { uniform }) => (uniform ? crashesTolerated(voters) : voters - 1),
  },
  invariants: {
    traceInvariants: ({ fifo }) => deliveryInvariants(fifo ? 'fifo-order' : null),
    claims: claimsOf,
  },
} satisfies ProtocolManifest<ReliableMessage | DetectorMessage, ReliableOptions>;
