import { defineInvariants, getInvariant } from '@quorate/protocols/core';
import type { TraceInvariant } from '../core/index.js';

const descriptions = {
  'new-ballot': 'A proposer never reuses a ballot number.',
  'one-value-per-ballot': 'At most one value is proposed in each ballot.',
  'safe-proposal':
    'A value is proposed only if no other value has been chosen, or can still be chosen, in a lower ballot.',
  'promise-kept': 'An acceptor that has promised a ballot accepts no lower ballot.',
  'highest-reported': 'A promise reports the highest-numbered proposal that the acceptor has accepted.',
  'one-value-chosen': 'At most one value is chosen.',
  'learned-is-chosen': 'A node learns a value only if it has been chosen.',
  'chosen-was-proposed': 'The chosen value was submitted by the node that it names.',
  'all-learn':
    'Once a value is proposed or accepted, every node that stays up eventually learns the chosen value.',
} as const;

export type InvariantName = keyof typeof descriptions;

/**
 * The invariants of Paxos: the safety properties from "Paxos Made Simple" (sections 2.1 and 2.2), and the
 * liveness property that a chosen value is eventually learned.
 */
export const paxosInvariants = defineInvariants(descriptions);

/** The Paxos invariants that can be checked from the accepted and learned values in traces. */
export const paxosTraceInvariants: readonly TraceInvariant[] = [
  {
    ...getInvariant(paxosInvariants, 'one-value-per-ballot'),
    kind: 'one-value',
    note: 'accepted',
    subject: 'ballot',
  },
  { ...getInvariant(paxosInvariants, 'one-value-chosen'), kind: 'one-value', note: 'chosen', subject: null },
  { ...getInvariant(paxosInvariants, 'promise-kept'), kind: 'epoch-monotonic', note: 'accepted' },
];
