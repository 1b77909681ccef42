import { getInvariant, type TraceInvariant } from '../../../core/index.js';
import { raftInvariants } from './invariant-definitions.js';

const invariant = (name: string) => getInvariant(raftInvariants, name);

/**
 * The Raft invariants that can be checked from the events that nodes record (their traces). A node's votes
 * and terms are not compared across a restart.
 */
export const traceInvariants: readonly TraceInvariant[] = [
  { ...invariant('election-safety'), kind: 'leads', role: 'leader', rivalNote: 'second-leader' },
  { ...invariant('one-vote-per-term'), kind: 'votes', note: 'vote-granted' },
  { ...invariant('state-machine-safety'), kind: 'applied' },
  { ...invariant('commit-monotonic'), kind: 'in-order' },
  { ...invariant('term-monotonic'), kind: 'epoch-monotonic' },
];
