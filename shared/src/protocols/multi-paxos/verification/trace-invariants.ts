import { getInvariant, type TraceInvariant } from '../../../core/index.js';
import { type InvariantName, multiPaxosInvariants } from './invariant-definitions.js';

const invariant = (name: InvariantName) => getInvariant(multiPaxosInvariants, name);

/**
 * The Multi-Paxos invariants that can be checked from the nodes' trace events alone, without access to their
 * internal state.
 */
export const traceInvariants: readonly TraceInvariant[] = [
  { ...invariant('agreement'), kind: 'applied' },
  { ...invariant('commit-monotonic'), kind: 'in-order' },
  { ...invariant('promise-kept'), kind: 'epoch-monotonic' },
];
