import { getInvariant, type TraceInvariant } from '../../../core/index.js';
import { type InvariantName, invariants } from './invariant-definitions.js';

const invariant = (name: InvariantName) => getInvariant(invariants, name);

/** The ZAB invariants that can be checked from the events that nodes record (their traces). */
export const traceInvariants: readonly TraceInvariant[] = [
  { ...invariant('one-leader-per-epoch'), kind: 'leads', role: 'leading' },
  { ...invariant('one-promise-per-epoch'), kind: 'votes', note: 'epoch-promised' },
  { ...invariant('agreement'), kind: 'applied' },
  { ...invariant('commit-monotonic'), kind: 'in-order' },
  { ...invariant('epochs-monotonic'), kind: 'epoch-monotonic' },
];
