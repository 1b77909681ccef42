import { byzantineFaultsTolerated, byzantineQuorumSize, type ProtocolManifest } from '../core/index.js';
import { extractPbftEquivocationClaim } from './claims.js';
import { maxReplicas, type PbftMessage } from './messages.js';
import { limits, type PbftOptions, parseOptions } from './options.js';

/** PBFT's manifest: the metadata that the UI needs without loading the protocol's implementation. */
export const manifest = {
  name: 'pbft',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: {
    // Three replicas tolerate no Byzantine node, which is also worth demonstrating.
    min: 3,
    max: maxReplicas,
    canChange: false,
  },
  limits,
  parseOptions,
  freeClusterOptions: () => ({ fastViewChanges: true, retryMinMs: 200, viewTimeoutMs: 400 }),
  byzantineStrategies: ['equivocating', 'forge-votes', 'colluding'],
  signed: { claimOf: extractPbftEquivocationClaim },
  faultModel: {
    // The remaining replicas must still form a quorum.
    maxCrashes: (voters) => voters - byzantineQuorumSize(voters),
    maxByzantineNodes: byzantineFaultsTolerated,
  },
  invariants: {},
} satisfies ProtocolManifest<PbftMessage, PbftOptions>;
