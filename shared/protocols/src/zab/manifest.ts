import { shortRetries } from '../common/client/index.js';
import {
  computeShortDigest,
  type LazyClaim,
  maxVoters,
  type NodeId,
  type ProtocolManifest,
} from '../core/index.js';
import type { ZabMessage } from './messages.js';
import { limits, parseOptions, switchableRules, type ZabOptions } from './options.js';
import { formatZxid } from './zxid.js';

/** ZAB's manifest: the protocol metadata that the UI can use without loading the implementation. */
export const zabManifest = {
  name: 'zab',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: { min: 3, max: maxVoters, canChange: false },
  limits,
  parseOptions,
  changeable: { rules: switchableRules },
  // A tick outlasts a round trip, so that discovery repeats no message.
  freeClusterOptions: () => ({ ...shortRetries, fastElections: true, tickMs: 60, syncLimit: 4 }),
  byzantineStrategies: ['equivocating'],
  faultModel: { assumesOrderedLinks: true },
  // ZAB trusts its servers, so no message is signed.
  invariants: { claims: extractZabClaims },
} satisfies ProtocolManifest<ZabMessage, ZabOptions>;

/**
 * Extracts the claims in a ZAB message: assertions that a correct server never contradicts, and that
 * receivers compare to detect equivocation. A server proposes one transaction per zxid, and promises each
 * epoch to one leader.
 */
function extractZabClaims(message: ZabMessage, self: NodeId): readonly LazyClaim[] {
  if (message.type === 'propose')
    return message.transactions.flatMap(({ zxid, command }) =>
      zxid.epoch === message.epoch
        ? [{ slot: `transaction ${formatZxid(zxid)}`, what: () => computeShortDigest(command) }]
        : [],
    );
  if (message.type !== 'ackEpoch' || !message.isPromise) return [];
  return [{ slot: `promise ${message.epoch}`, what: () => self }];
}
