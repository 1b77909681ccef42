import { maxVoters, shortRetries } from '../common/client/index.js';
import type { ProtocolManifest } from '../core/index.js';
import { extractMultiPaxosEquivocationClaims } from './claims.js';
import type { MultiPaxosMessage } from './messages.js';
import { limits, type MultiPaxosOptions, parseOptions } from './options.js';

/** The manifest of Multi-Paxos: the metadata that the UI needs without loading the implementation. */
export const manifest = {
  name: 'multi-paxos',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: { min: 3, max: maxVoters, canChange: false },
  limits,
  parseOptions,
  freeClusterOptions: () => ({
    ...shortRetries,
    fastElections: true,
    // No election can start before the lease has expired, which lasts for the minimum election timeout.
    electionTimeoutMinMs: 100,
    // A lease must outlast a heartbeat interval and a round trip.
    clockDriftPercent: 5,
    heartbeatMs: 36,
  }),
  byzantineStrategies: ['equivocating'],
  faultModel: {},
  // Multi-Paxos trusts its nodes, so no message is signed.
  invariants: { claims: extractMultiPaxosEquivocationClaims },
} satisfies ProtocolManifest<MultiPaxosMessage, MultiPaxosOptions>;
