import { defineInvariants } from '@quorate/protocols/core';
import { getLogTraceInvariants, logInvariantDescriptions } from '../common/invariants.js';
import type { Finding } from '../common/log-checker.js';
import type { TraceInvariant } from '../core/index.js';

const descriptions = {
  'one-value-per-ballot': 'Each ballot proposes at most one value per slot.',
  'one-value-chosen': 'At most one value is chosen in each slot.',
  'promise-kept':
    'The promised ballot of a server never decreases and it accepts no lower ballot, even across crashes.',
  'durable-before-send': 'A server sends a promise or an acceptance only after it is on disk.',
  'new-ballot': 'A server never reuses a ballot from an earlier incarnation.',
  'chosen-needs-majority':
    'A value enters a log only after a majority has durably accepted it in one ballot.',
  agreement: 'No two servers deliver different values for a slot, and no server skips a slot.',
  ...logInvariantDescriptions,
} as const;
export type InvariantFinding = Finding<keyof typeof descriptions>;

/** The invariants of Multi-Paxos: those of Paxos for each slot, and those of a replicated log. */
export const multiPaxosInvariants = defineInvariants(descriptions);

/**
 * The Multi-Paxos invariants that can be checked from the nodes' trace events alone, without access to their
 * internal state.
 */
export const multiPaxosTraceInvariants: readonly TraceInvariant[] = getLogTraceInvariants(
  multiPaxosInvariants,
  {
    agreement: 'agreement',
    epochMonotonic: 'promise-kept',
  },
);
