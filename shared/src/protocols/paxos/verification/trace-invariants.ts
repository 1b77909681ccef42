import { getInvariant, type TraceInvariant } from '../../../core/index.js';
import { paxosInvariants } from './invariant-definitions.js';

const invariant = (name: string) => getInvariant(paxosInvariants, name);

/** The Paxos invariants that can be checked from the accepted and learned values in traces. */
export const traceInvariants: readonly TraceInvariant[] = [
  { ...invariant('one-value-per-ballot'), kind: 'one-value', note: 'accepted', subject: 'ballot' },
  { ...invariant('one-value-chosen'), kind: 'one-value', note: 'chosen', subject: null },
  { ...invariant('promise-kept'), kind: 'epoch-monotonic' },
];
