import { getInvariant, type TraceInvariant } from '../../core/index.js';
import { invariants } from './invariant-definitions.js';

const invariant = (name: string) => getInvariant(invariants, name);

/**
 * The Raft invariants that can be checked from the roles, votes and digests in traces. Votes and terms are
 * compared only within an incarnation.
 */
export const traceInvariants: readonly TraceInvariant[] = [
  { ...invariant('election-safety'), kind: 'leads', role: 'leader', rivalNote: 'second-leader' },
  { ...invariant('one-vote-per-term'), kind: 'votes', note: 'vote-granted' },
  { ...invariant('state-machine-safety'), kind: 'applied' },
  { ...invariant('commit-monotonic'), kind: 'in-order' },
  { ...invariant('term-monotonic'), kind: 'epoch-monotonic' },
];
