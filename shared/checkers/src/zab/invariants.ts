import { defineInvariants, getInvariant } from '@quorate/protocols/core';
import { getLogTraceInvariants, logInvariantDescriptions } from '../common/invariants.js';
import type { Finding } from '../common/log-checker.js';
import type { TraceInvariant } from '../core/index.js';

const descriptions = {
  'one-leader-per-epoch': 'At most one leader is established in an epoch.',
  'epoch-needs-quorum':
    'A leader is established only after a quorum has its epoch and its initial history on disk.',
  'one-promise-per-epoch': 'A server promises an epoch to at most one leader, even across crashes.',
  'epochs-monotonic':
    'The accepted and current epochs of a server never decrease, and it adopts only epochs that it has promised.',
  'primary-integrity':
    'The history of an established leader contains every transaction committed in earlier epochs.',
  'prefix-consistency':
    'If two histories contain the same transaction, they are identical up to that transaction.',
  integrity: 'Every transaction in a history was proposed by the established leader of its epoch.',
  'primary-order': 'The transactions of an epoch are consecutive and come after those of earlier epochs.',
  agreement: 'No two servers deliver different transactions at the same index, and no server skips an index.',
  'commit-needs-quorum':
    'A transaction is committed only when it is durable on a quorum that has adopted the leader’s epoch.',
  'durable-before-send': 'A server sends an epoch or an acknowledgement only after it is on disk.',
  ...logInvariantDescriptions,
} as const;
export type InvariantFinding = Finding<keyof typeof descriptions>;

/**
 * ZAB's invariants: the properties from sections 3 and 5 of the paper, and further checks on the
 * implementation.
 */
export const invariants = defineInvariants(descriptions);

/** The ZAB invariants that can be checked from the events that nodes record (their traces). */
export const zabTraceInvariants: readonly TraceInvariant[] = [
  { ...getInvariant(invariants, 'one-leader-per-epoch'), kind: 'leads', role: 'leading' },
  { ...getInvariant(invariants, 'one-promise-per-epoch'), kind: 'votes', note: 'epoch-promised' },
  ...getLogTraceInvariants(invariants, { agreement: 'agreement', epochMonotonic: 'epochs-monotonic' }),
];
