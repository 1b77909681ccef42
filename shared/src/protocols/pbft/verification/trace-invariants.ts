import { getInvariant, type TraceInvariant } from '../../../core/index.js';
import { pbftInvariants } from './invariant-descriptions.js';

const invariant = (name: string) => getInvariant(pbftInvariants, name);

/** The PBFT invariants that can be checked from the events that nodes record (their traces). */
export const traceInvariants: readonly TraceInvariant[] = [
  { ...invariant('agreement'), kind: 'applied' },
  { ...invariant('one-prepared'), kind: 'prepared' },
  { ...invariant('executed-in-order'), kind: 'in-order' },
  {
    name: 'one-primary-per-view',
    description: 'At most one replica is the primary of a view.',
    kind: 'leads',
    role: 'primary',
  },
  { ...invariant('view-monotonic'), kind: 'epoch-monotonic' },
];
