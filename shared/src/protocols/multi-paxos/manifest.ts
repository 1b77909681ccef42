import type { ProtocolManifest } from '../../core/index.js';
import { maxVoters } from '../common/client/index.js';
import type { MultiPaxosMessage } from './messages.js';
import { limits, type MultiPaxosOptions, parseOptions } from './options.js';
import { extractMultiPaxosEquivocationClaims } from './verification/claims.js';

/** The manifest of Multi-Paxos: the metadata that the UI needs without loading the implementation. */
export const manifest = {
  name: 'multi-paxos',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: { min: 3, max: maxVoters, canChange: false },
  limits,
  parseOptions,
  byzantineStrategies: ['equivocating'],
  faultModel: {},
  // Multi-Paxos trusts its nodes, so no message is signed.
  invariants: { claims: extractMultiPaxosEquivocationClaims },
} satisfies ProtocolManifest<MultiPaxosMessage, MultiPaxosOptions>;
