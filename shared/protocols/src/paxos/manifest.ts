import * as v from 'valibot';
import { CounterSchema, type LazyClaim, maxVoters, type ProtocolManifest } from '../core/index.js';
import type { PaxosMessage } from './messages.js';
import { limits, type PaxosOptions, parseOptions, switchableRules } from './options.js';
import { countAcceptors, getPhaseQuorumSize } from './roles.js';
import { computeValueId } from './value-id.js';

/** The manifest of single-decree Paxos: the metadata that the UI needs without loading the implementation. */
export const paxosManifest = {
  name: 'paxos',
  kind: 'decision',
  // A non-voter acts as a learner and forwards its user's value to a proposer.
  instances: { server: { runsAt: 'all' } },
  voters: { min: 3, max: maxVoters, canChange: false },
  limits,
  parseOptions,
  changeable: {
    rules: switchableRules,
    quorums: ['phase1QuorumSize', 'phase2QuorumSize'],
    countQuorumMembers(voters, options) {
      const proposers: unknown = Object(options).proposers;
      return countAcceptors(voters, { proposers: v.is(CounterSchema, proposers) ? proposers : 0 });
    },
  },
  freeClusterOptions: () => ({}),
  byzantineStrategies: ['equivocating'],
  faultModel: { maxCrashes: crashesTolerated },
  // Paxos trusts its nodes, so no message is signed.
  invariants: { claims: extractPaxosEquivocationClaims },
} satisfies ProtocolManifest<PaxosMessage, PaxosOptions>;

/**
 * Returns how many nodes may crash while at least one proposer and each phase's quorum are sure to
 * remain.
 */
function crashesTolerated(voters: number, options: PaxosOptions): number {
  const acceptors = countAcceptors(voters, options);
  const proposers = voters - acceptors || voters;
  const needed = Math.max(
    getPhaseQuorumSize(1, acceptors, options),
    getPhaseQuorumSize(2, acceptors, options),
  );
  return Math.min(proposers - 1, acceptors - needed);
}

/**
 * Returns the statement in a message that is used to detect equivocation: which value the sender proposes or
 * accepts in a ballot. A correct node never names two values for the same ballot.
 */
function extractPaxosEquivocationClaims(message: PaxosMessage): readonly LazyClaim[] {
  if (message.type !== 'accept' && message.type !== 'accepted') return [];
  return [{ slot: `${message.type} ${message.ballot}`, what: () => computeValueId(message.value) }];
}
