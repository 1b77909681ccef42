import { type ProtocolManifest, unsignedMutationStrategies } from '../../core/index.js';
import { maxVoters } from '../client/index.js';
import { claims } from './claims.js';
import type { ZabMessage } from './messages.js';
import { parseOptions, type ZabOptions } from './options.js';
import { traceInvariants } from './trace-invariants.js';

/** ZAB's manifest: the metadata that pages need without loading the implementation. */
export const manifest = {
  name: 'zab',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: {
    min: 3,
    max: maxVoters,
    canChange: false,
    allowsObservers: ({ localReads }: ZabOptions) => localReads,
  },
  parseOptions,
  mutator: { strategies: unsignedMutationStrategies },
  faultModel: {},
  // ZAB trusts its servers, so no message is signed.
  invariants: { traceInvariants: () => traceInvariants, claims },
} satisfies ProtocolManifest<ZabMessage, ZabOptions>;
