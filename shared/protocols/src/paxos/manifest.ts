import { majority, type ProtocolManifest } from '../core/index.js';
import { extractPaxosEquivocationClaims } from './claims.js';
import type { PaxosMessage } from './messages.js';
import { limits, type PaxosOptions, parseOptions } from './options.js';
import { assignRoles } from './roles.js';

/** The manifest of single-decree Paxos: the metadata that the UI needs without loading the implementation. */
export const manifest = {
  name: 'paxos',
  kind: 'decision',
  // A non-voter acts as a learner and forwards its user's value to a proposer.
  instances: { server: { runsAt: 'all' } },
  voters: {
    min: 3,
    max: 9,
    canChange: false,
  },
  limits,
  parseOptions,
  freeClusterOptions: () => ({}),
  byzantineStrategies: ['equivocating'],
  faultModel: { maxCrashes: crashesTolerated },
  // Paxos trusts its nodes, so no message is signed.
  invariants: { claims: extractPaxosEquivocationClaims },
} satisfies ProtocolManifest<PaxosMessage, PaxosOptions>;

/**
 * Returns how many nodes may crash while at least one proposer and a majority of the acceptors are sure to
 * remain.
 */
function crashesTolerated(voters: number, options: PaxosOptions): number {
  const names = Array.from({ length: voters }, (_, i) => `${i}`);
  const { proposers, acceptors } = assignRoles(names, options);
  return Math.min(proposers.length - 1, acceptors.length - majority(acceptors.length));
}
