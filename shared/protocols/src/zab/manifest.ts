import { maxVoters, shortRetries } from '../common/client/index.js';
import type { ProtocolManifest } from '../core/index.js';
import { extractZabClaims } from './claims.js';
import type { ZabMessage } from './messages.js';
import { limits, parseOptions, type ZabOptions } from './options.js';

/** ZAB's manifest: the protocol metadata that the UI can use without loading the implementation. */
export const zabManifest = {
  name: 'zab',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: { min: 3, max: maxVoters, canChange: false },
  limits,
  parseOptions,
  // A tick outlasts a round trip, so that discovery repeats no message.
  freeClusterOptions: () => ({ ...shortRetries, fastElections: true, tickMs: 60, syncLimit: 4 }),
  byzantineStrategies: ['equivocating'],
  faultModel: {},
  // ZAB trusts its servers, so no message is signed.
  invariants: { claims: extractZabClaims },
} satisfies ProtocolManifest<ZabMessage, ZabOptions>;
