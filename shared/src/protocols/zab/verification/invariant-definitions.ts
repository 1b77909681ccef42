import { defineInvariants } from '../../../core/index.js';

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
  'index-order': 'snapshot <= applied <= committed <= last, at every server.',
  'commit-monotonic': 'The commit index and the applied index never decrease within an incarnation.',
} as const;
export type InvariantName = keyof typeof descriptions;

/**
 * ZAB's invariants: the properties from sections 3 and 5 of the paper, and further checks on the
 * implementation.
 */
export const invariants = defineInvariants(descriptions);
