import { shortRetries } from '../common/client/index.js';
import { computeShortDigest, type LazyClaim, maxVoters, type ProtocolManifest } from '../core/index.js';
import type { MultiPaxosMessage, SlotValue } from './messages.js';
import { limits, type MultiPaxosOptions, parseOptions, switchableRules } from './options.js';

/** The manifest of Multi-Paxos: the metadata that the UI needs without loading the implementation. */
export const multiPaxosManifest = {
  name: 'multi-paxos',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: { min: 3, max: maxVoters, canChange: false },
  limits,
  parseOptions,
  changeable: { rules: switchableRules },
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

/**
 * Returns the statements in a message that are used to detect equivocation: which value the leader proposes
 * for each slot in its ballot. A correct leader never proposes two values for the same slot and ballot.
 */
function extractMultiPaxosEquivocationClaims(message: MultiPaxosMessage): readonly LazyClaim[] {
  if (message.type !== 'accept') return [];
  const { ballot, slot, values } = message;
  return values.map((value, i) => ({
    slot: `value ${ballot}/${slot + i}`,
    what: () => valueDigest(value),
  }));
}

function valueDigest(value: SlotValue): string {
  return value === null ? 'no-op' : computeShortDigest(value);
}
