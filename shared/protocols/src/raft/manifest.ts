import { maxVoters, shortRetries } from '../common/client/index.js';
import type { ProtocolManifest } from '../core/index.js';
import { extractRaftEquivocationClaims } from './claims.js';
import type { RaftMessage } from './messages.js';
import { limits, parseOptions, type RaftOptions } from './options.js';

/** Raft's manifest: the metadata that pages need without loading the implementation. */
export const manifest = {
  name: 'raft',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: {
    // Two voters tolerate no crash. The room still allows a single tab to run Raft alone.
    min: 3,
    max: maxVoters,
    canChange: true,
    changeRequestedBy: (message) => (message.type === 'controlRequest' ? message.client : null),
  },
  limits,
  parseOptions,
  freeClusterOptions: () => ({ ...shortRetries, fastElections: true }),
  byzantineStrategies: ['equivocating'],
  faultModel: {},
  // Raft trusts its servers, so no message is signed.
  invariants: { claims: extractRaftEquivocationClaims },
} satisfies ProtocolManifest<RaftMessage, RaftOptions>;
